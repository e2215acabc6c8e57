//! The answer for sites without a round trip: which of them a majority needs.

use formats::list;

use crate::blueprint::Reading;
use crate::form::{FormField, PlanForm};
use crate::regions;
use crate::report::{PlanReport, ReportSection, ReportTopic, failures_section, members};

impl PlanForm {
    /// What may fail, if [`PlanForm::read`] lacks only the round trips between the sites of several members.
    #[must_use]
    pub fn majority_report(&self) -> Option<PlanReport> {
        let mut blueprint = self.read_without_sites(&mut Reading::new()).ok()?;
        let (_, why) = self.read().err().filter(|(field, _)| *field == FormField::Members)?;
        let names = Some(self.names(FormField::Members))
            .filter(|names| 1 < names.len() && !names.iter().any(|name| regions::has_count(name)))?;
        let place = |name| {
            regions::place(name).map_or_else(|| regions::spelling(name), |(_, place)| place.to_owned())
        };
        let places: Vec<String> = names.iter().copied().map(place).collect();
        let first = |place| places.iter().position(|other| other == place);
        // Each member has its own site here. Sites of the same name fail together.
        blueprint.members = (0..names.len()).collect();
        blueprint.sites = places.iter().filter_map(first).map(|member| names[member].to_owned()).collect();
        let sites: Vec<&str> =
            blueprint.leaders().into_iter().map(|member| blueprint.site_of(member)).collect();
        let headline = match blueprint.critical_sites()[..] {
            [] => "Any one site may fail.".to_owned(),
            ref critical => format!("Without {}, there is no majority.", critical.join(" or without ")),
        };
        let unknown = ReportSection {
            topic: ReportTopic::Assumptions,
            title: "Why there are no times".to_owned(),
            rows: Vec::new(),
            text: format!("Writes and outages depend on the round trips between the sites, and {why}."),
        };
        Some(PlanReport {
            headline: format!("{headline} For times, add a ping."),
            cluster: format!("{}: {} in {}.", blueprint.product.name(), members(names.len()), list(&sites)),
            sections: vec![failures_section(&blueprint), unknown],
            settings: Vec::new(),
            method: "Nothing was simulated. Members whose sites have the same name fail together.".to_owned(),
        })
    }

    /// Whether no member is in a place that we know. Otherwise, an unknown name may be a mistyped one.
    #[must_use]
    pub fn has_only_own_sites(&self) -> bool {
        self.names(FormField::Members).into_iter().all(|name| regions::nearest(name).is_none())
    }
}
