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
        let (field, why) = self.read().err()?;
        let advice = match field {
            FormField::Members if !self.has_ping() => "add a ping",
            FormField::Ping if self.round_trips(&mut Reading::new()).is_ok() => "name each round trip",
            _ => return None,
        };
        let placement = self.placement();
        let places = &placement.members;
        if places.len() < 2 || places.iter().any(|place| regions::has_count(&place.name)) {
            return None;
        }
        placement.put(&mut blueprint, places, &|_, _| 0);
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
            headline: format!("{headline} For times, {advice}."),
            cluster: format!("{}: {} in {}.", blueprint.product.name(), members(places.len()), list(&sites)),
            sections: vec![failures_section(&blueprint, places), unknown],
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
