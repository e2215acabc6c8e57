//! The visible panels around the stage (the picture of the cluster). The stage itself is always visible.

use super::lists;
use crate::features::Tab;

/// A region of the page outside the picture of the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Panel {
    /// Title, guarantees, sharing and help.
    Header,
    /// The card that shows the current step of a lesson, or describes what has happened.
    Caption,
    /// The card for the selected server or message.
    Card,
    /// The logs, or a panel in the drawer.
    Tab(Tab),
    /// Play, pause, steps and speed.
    Transport,
    /// The timeline.
    Timeline,
}

/// The tabs of the Scenario panel.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum ScenarioTab {
    /// The scenario's text.
    #[default]
    Text,
    /// *Catch the bug*, in which the visitor writes a test that exposes a bug in Raft.
    Catch,
}

impl Tab {
    /// The panel's name in settings and in a session.
    pub fn name(self) -> &'static str {
        self.entry().name
    }
}

#[expect(clippy::derivable_impls, reason = "the list of features doesn't say which panel is open first")]
impl Default for Tab {
    fn default() -> Tab {
        Tab::Why
    }
}

/// The visible panels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Panels {
    /// One bit per panel, in the order of [`Panels::ALL`]. The bit is set if the panel is visible.
    shown: u32,
    /// The first tab in the host page's list of panels. `first_tab` uses it to choose the panel that is initially open.
    first: Option<Tab>,
}

impl Default for Panels {
    /// All panels are visible by default.
    fn default() -> Panels {
        Panels { shown: u32::MAX, first: None }
    }
}

impl Panels {
    /// All panels with their names and what they show, in the order of the page.
    pub const ALL: [(&str, Panel, &str); Tab::ALL.len() + 5] = {
        let mut all = [("tape", Panel::Timeline, "timeline and branches"); Tab::ALL.len() + 5];
        all[0] = ("header", Panel::Header, "title of the run, guarantees, sharing and help");
        all[1] = ("caption", Panel::Caption, "the headline, or the current step of a lesson");
        all[2] = ("card", Panel::Card, "selected server or message, with its actions");
        let mut index = 3;
        while index < 3 + Tab::ALL.len() {
            let tab = Tab::ALL[index - 3];
            all[index] = (tab.entry().name, Panel::Tab(tab), tab.entry().shows);
            index += 1;
        }
        all[index] = ("transport", Panel::Transport, "play, steps, speed and current time");
        all
    };

    /// Parses the `panels` setting: `all`, `none`, or a list of names. A plain name shows a panel, and a name with a `-` prefix hides it.
    ///
    /// # Errors
    ///
    /// Reports the first unknown name. The known names in the list still take effect.
    pub(super) fn read(text: &str) -> (Panels, Result<(), Option<String>>) {
        let names = Panels::ALL.map(|(name, ..)| name);
        // The cluster picture isn't a panel, but its name `stage` is accepted, so that a host page can ask for the picture alone.
        let known: Vec<&str> = names.into_iter().chain(["stage"]).collect();
        let mut panels = Panels::default();
        let suggestion = format!(": choose from all, none, stage, {}", names.join(", "));
        let result = lists::read(text, &known, &suggestion, |named, is_shown| {
            let bits = named.map_or(u32::MAX, |index| 1 << index);
            panels.shown = if is_shown { panels.shown | bits } else { panels.shown & !bits };
            if is_shown && let Some((_, Panel::Tab(tab), _)) = named.and_then(|index| Panels::ALL.get(index))
            {
                panels.first = panels.first.or(Some(*tab));
            }
        });
        (panels, result)
    }

    /// The intersection of the visible panels and `panels`.
    pub fn only(self, panels: &[Panel]) -> Panels {
        let wanted = (0..).zip(Panels::ALL).filter(|(_, (_, panel, _))| panels.contains(panel));
        let wanted: u32 = wanted.map(|(index, _)| 1 << index).sum();
        Panels { shown: self.shown & wanted, ..self }
    }

    /// Whether a panel is visible.
    pub fn shows(self, panel: Panel) -> bool {
        self.shows_first(|(_, known, _)| *known == panel)
    }

    /// Whether the panel with this name is visible.
    pub fn has(self, name: &str) -> bool {
        self.shows_first(|(known, ..)| *known == name)
    }

    fn shows_first(self, matches: impl Fn(&(&str, Panel, &str)) -> bool) -> bool {
        Panels::ALL.iter().position(matches).is_some_and(|index| self.shown & 1 << index != 0)
    }

    /// The tab that is open at the start. This is the first tab that the host page has listed, or else the default tab if it is visible.
    /// The Compare panel is never chosen, because there is nothing to compare at the start.
    pub fn first_tab(self) -> Tab {
        let first = self.first.filter(|tab| *tab != Tab::Compare && self.shows(Panel::Tab(*tab)));
        first.unwrap_or_else(|| self.default_tab(|tab| tab != Tab::Compare))
    }

    /// The panel that the drawer shows until the visitor opens another one. Returns the logs if no suitable panel is visible.
    pub fn first_in_drawer(self) -> Tab {
        self.default_tab(|tab| tab != Tab::Logs && tab != Tab::Compare)
    }

    fn default_tab(self, fits: impl Fn(Tab) -> bool) -> Tab {
        let fits = |tab: &Tab| self.shows(Panel::Tab(*tab)) && fits(*tab);
        let default = Some(Tab::default()).filter(fits);
        default.or_else(|| Tab::ALL.iter().copied().find(fits)).unwrap_or(Tab::Logs)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(panels: Panels) -> Vec<&'static str> {
        let shown = Panels::ALL.into_iter().filter(|(_, panel, _)| panels.shows(*panel));
        shown.map(|(name, ..)| name).collect()
    }

    #[test]
    fn names_select_the_visible_panels_and_the_first_is_open() {
        let all = Panels::ALL.map(|(name, ..)| name);
        let check = |text, expected: &[&str], first: Tab| {
            let (panels, result) = Panels::read(text);
            assert_eq!(result, Ok(()), "{text}");
            assert_eq!(shown(panels), expected, "{text}");
            assert_eq!(panels.first_tab(), first, "{text}");
        };
        check("", &all, Tab::Why);
        check("all", &all, Tab::Why);
        check("none", &[], Tab::Logs);
        check("stage", &[], Tab::Logs);
        check("transport", &["transport"], Tab::Logs);
        check("-tape -header", &all[1..16], Tab::Why);
        check("space-time, why", &["why", "space-time"], Tab::SpaceTime);
        check("all world", &all, Tab::World);
        check("all compare", &all, Tab::Why);
        check("compare", &["compare"], Tab::Logs);
        check("-why -logs", &[&all[..3], &all[5..]].concat(), Tab::WhyNot);
        check("why -why logs", &["logs"], Tab::Logs);
    }

    #[test]
    fn the_default_panel_is_open_in_the_drawer_if_it_is_visible() {
        let check = |text, expected| assert_eq!(Panels::read(text).0.first_in_drawer(), expected, "{text}");
        check("all", Tab::Why);
        check("logs clients", Tab::Clients);
        check("logs", Tab::Logs);
        check("logs compare", Tab::Logs);
    }

    #[test]
    fn an_unknown_name_is_reported_and_the_others_are_used() {
        let (panels, result) = Panels::read("transprot tape");
        assert_eq!(result, Err(Some("“transprot” is unknown. Did you mean “transport”?".to_owned())));
        assert_eq!(shown(panels), ["tape"]);
        let (_, result) = Panels::read("everything");
        assert_eq!(
            result,
            Err(Some(
                "“everything” is unknown: choose from all, none, stage, header, caption, card, logs, why, \
                 why-not, figure-2, space-time, clients, world, cluster, compare, scenario, roles, experiments, transport, tape"
                    .to_owned()
            ))
        );
    }
}
