//! The Figure 2 panel: the rules from the Raft paper, next to the variables of one server. A rule's line is highlighted when the rule
//! fires, that is, when the server applies it.

mod command;

mod state;

use player::decision::Decision;
use raft::{Flaw, Rule};

use crate::control::icon;
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::draw;
use crate::features::shared::pane::answer_first;
use crate::platform::scroll;
use crate::ui::facts;
use crate::ui::with_spoken_forms;

use crate::features::shared::rules::{self, RuleLine, Visibility};
pub use command::Command;

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "figure-2",
    shows: "rules of Figure 2, which light up when they fire",
    control: crate::control::button(
        "open-figure-2",
        translatable("Figure 2"),
        translatable("Figure 2: the rules of Raft"),
    )
    .help(translatable("Show the rules of Raft, and when they fire"))
    .keys(&["F"]),
    pane: Pane::lazy(Follows::Events, LazyFeature::FigureTwo),
};

/// The Figure 2 panel. The visitor's choice of a section is in the screen's `tool_view`.
#[derive(Default)]
pub struct State;

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        figure_two(cx, on)
    }
}

const ON_DISK: &str = translatable("On disk");

/// The rules under one heading of Figure 2 in the Raft paper.
struct Section {
    name: &'static str,
    source: &'static str,
    lines: Vec<LineView>,
}

impl Section {
    /// The most recent time at which the server applied any rule in this section.
    fn fired(&self) -> Option<Fired> {
        self.lines.iter().filter_map(|line| line.fired).max()
    }

    /// Whether this section contains the rule that the visitor chose, and the server has just applied that rule.
    fn has_chosen_line(&self) -> bool {
        self.lines.iter().any(|line| line.is_chosen && line.fired.is_some_and(Fired::is_now))
    }
}

/// One line of the Raft paper's Figure 2, with the data that is needed to draw the line at the current moment.
#[derive(PartialEq, Debug)]
struct LineView {
    line: &'static RuleLine,
    /// The line's number within its section, or the name of its rule.
    label: String,
    fired: Option<Fired>,
    /// The values that the server compared when it applied this rule in the latest step, and the result.
    numbers: Vec<String>,
    /// The enabled flaws (deliberate bugs) that break this line's rule.
    flaws: Vec<Flaw>,
    /// Whether the visitor has chosen this line. A chosen line shows the original wording of its rule, and the *What happened* panel lists
    /// only the events for its rule.
    is_chosen: bool,
}

/// When a line of Figure 2 last fired, that is, when the server last applied the line's rule. A more recent firing compares as greater.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Fired {
    Before(Time),
    /// The line fired during playback, recently enough to still be highlighted.
    Lately(Time),
    /// The line fired in the latest step. The number gives the order of firing within that step, counting from 1.
    InStep(usize),
}

impl Fired {
    fn is_now(self) -> bool {
        !matches!(self, Fired::Before(_))
    }
}

/// Draws the panel: the sections of rules, one of which is open, and the state of the server.
fn figure_two(cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
    let figure = FigureView::new(cx);
    let step = (!cx.player.is_playing()).then(|| cx.player.world().events());
    let sections = figure.sections();
    let open = open_section(&sections, cx.screen.tool_view.section.as_deref());
    html! {
        <div role="group" class="figure-2" aria-label={translated("Figure 2")}>
            <Rules {step} server={figure.server} rule={cx.screen.filter.rule}>
                for section in &sections {
                    { figure.section(section, section.name == open, on) }
                }
            </Rules>
            { figure.state() }
        </div>
    }
}

/// The name of the section to open. Before any rule has fired, the default is *Followers*, because every server starts as a follower.
fn open_section(sections: &[Section], chosen: Option<&str>) -> &'static str {
    let fired = sections.iter().filter(|section| section.fired().is_some());
    let latest = || fired.max_by_key(|section| (section.has_chosen_line(), section.fired()));
    let chosen = sections.iter().find(|section| Some(section.name) == chosen);
    chosen.or_else(latest).map_or("Followers", |section| section.name)
}

#[derive(PartialEq, Properties)]
struct RulesProps {
    /// The number of the latest simulation step. `None` during playback, when the list of rules must not scroll.
    step: Option<u64>,
    server: Option<ServerId>,
    rule: Option<Rule>,
    children: Html,
}

/// The list of sections. While playback is paused, the list scrolls to the lines that have just fired.
#[component]
fn Rules(RulesProps { step, server, rule, children }: &RulesProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), *step, *server, *rule), |(node, step, ..)| {
        if let (Some(panel), Some(_)) = (node.cast(), step) {
            scroll::reveal(&panel, ".unfolded");
            scroll::reveal(&panel, ".lit");
            scroll::reveal(&panel, ".listed.lit");
        }
    });
    html! { <div ref={node} class="rule-sections">{ children.clone() }</div> }
}

/// The server to show. In order of preference: the selected server, the server that was shown when the visitor clicked a rule, the server
/// that has just made a decision, the leader, and S1.
fn server(cx: &ViewContext) -> ServerId {
    let player = cx.player;
    let world = cx.player.world();
    let of_line = cx.screen.filter.server.filter(|_| cx.screen.filter.rule.is_some());
    let chosen = player.selected_server().or(of_line).filter(|server| world.host(*server).is_some());
    let decider = || Some(Decision::latest(&player.run).filter(|_| !player.is_playing())?.server);
    chosen.or_else(decider).or(world.leader()).unwrap_or(ServerId::new(1))
}

/// The inputs for drawing the lines of the Raft paper's Figure 2.
struct FigureView<'a> {
    cx: &'a ViewContext<'a>,
    /// The server whose values are shown. `None` while a lesson's question is unanswered, because the values could give away the answer.
    server: Option<ServerId>,
    /// The rules that the server followed in the latest step, in order, with the numbers that it compared.
    now: Vec<(Rule, Vec<String>)>,
    /// During playback, a rule's line is highlighted if the rule has fired since this time. A highlight that lasted for only one step would
    /// be too brief to see.
    since: Option<Time>,
    /// Whether the visitor may click a rule to go to the moment when that rule was last applied. False if `Command::ChooseRule` is locked.
    can_choose: bool,
    has_why: bool,
}

/// How long a line is highlighted during playback, in microseconds of wall-clock time.
const GLOW_US: u64 = 600_000;

impl<'a> FigureView<'a> {
    fn new(cx: &'a ViewContext) -> FigureView<'a> {
        let (world, server) = (cx.player.world(), Some(server(cx)).filter(|_| !cx.player.waits_for_answer()));
        let stepped = server.filter(|_| !cx.player.is_playing() && !cx.player.is_under_way());
        let glow = Duration::from_micros(cx.player.speed().virtual_us(GLOW_US, 0).0);
        let choose = Command::ChooseRule(ServerId::new(1), Rule::AllServers1);
        FigureView {
            cx,
            server,
            now: stepped.map_or_else(Vec::new, |server| latest_step(cx.player, server)),
            since: cx.player.is_playing().then(|| world.now() - glow),
            can_choose: !cx.is_locked(choose),
            has_why: cx.availability(look::Command::Open(Tab::Why)) == Availability::Enabled,
        }
    }

    /// The server's variables. While a lesson's question is unanswered, only the names of the variables are returned, without their values.
    fn values(&self) -> state::Groups {
        let id = server(self.cx);
        self.cx.player.world().host(id).map_or_else(Default::default, |host| match self.server {
            Some(_) => state::groups(host, self.cx.player.changed().before(id)),
            None => state::without_values(host),
        })
    }

    fn state(&self) -> Html {
        let host = self.server.and_then(|server| self.cx.player.world().host(server));
        let changed = self.cx.player.changed();
        html! {
            <section class="server-state" tabindex="0" aria-label={translated("State")}>
                <h3>{ self.server.map_or_else(|| tr!("State"), |server| tr!("State of {server}")) }</h3>
                if self.server.is_none() {
                    { answer_first() }
                }
                for (name, values) in self.values() {
                    <h4>{ translated(name) }</h4>
                    { facts(&values) }
                }
                { host.and_then(|host| state::followers(host, changed.before(host.id()))) }
            </section>
        }
    }

    /// The sections to show. A section is left out if none of its lines is relevant to this run.
    fn sections(&self) -> Vec<Section> {
        let mut sections = Vec::new();
        for part in [rules::LEFT, rules::RIGHT, rules::MORE].into_iter().flatten() {
            for (heading, lines) in part.groups() {
                let name = if heading.is_empty() { part.name } else { heading };
                sections.push(Section { name, source: part.source, lines: self.group(part.shown, lines) });
            }
        }
        sections.push(Section {
            name: ON_DISK,
            source: "",
            lines: vec![self.line(&rules::ON_DISK, String::new())],
        });
        sections.retain(|section| !section.lines.is_empty());
        sections
    }

    /// Says when the server last used a section's rules. A write to disk is no decision, so that section describes the disk instead.
    fn status(&self, section: &Section, server: ServerId) -> String {
        let world = self.cx.player.world();
        match (section.fired(), world.host(server).filter(|_| section.name == ON_DISK)) {
            (Some(Fired::Lately(_) | Fired::InStep(_)), _) => tr!("{server} uses it now"),
            // A log of another Raft doesn't show the disk.
            (_, Some(_)) if world.is_replaying() => String::new(),
            (_, Some(host)) if 0 < host.disk().writing() => tr!("{server} uses it now"),
            (_, Some(host)) => {
                let held = host.disk().held();
                tr!("term {}, {}", held.current_term, text::entries(held.entries.len() as u64))
            }
            (Some(Fired::Before(at)), None) => tr!("used {} ago", text::duration(world.now().since(at))),
            (None, None) => tr!("not used yet"),
        }
    }

    fn section(&self, section: &Section, is_open: bool, on: &Callback<crate::features::Command>) -> Html {
        let is_broken = section.lines.iter().any(|line| !line.flaws.is_empty());
        let status = self.server.map(|server| self.status(section, server));
        let has_names = section.lines.iter().any(|line| line.label.parse::<u8>().is_err());
        html! {
            <section key={section.name} class={is_open.then_some("unfolded")}>
                <h3>
                    <button type="button" aria-expanded={is_open.to_string()} onclick={click(Command::ChooseSection(section.name), on)}>
                        <span>{ translated(section.name) }</span>{ " " }
                        if is_broken { <b class="became">{ translated("has a bug") }</b>{ " " } }
                        <small>{ status }</small>{ draw::icon(icon::FORWARD) }
                    </button>
                </h3>
                if is_open && !section.source.is_empty() {
                    <p class="note">{ translated(section.source) }</p>
                }
                if is_open {
                    <ol class={has_names.then_some("named")}>{ for section.lines.iter().map(|line| self.draw(line, on)) }</ol>
                }
            </section>
        }
    }

    fn group(&self, shown: Visibility, lines: &'static [RuleLine]) -> Vec<LineView> {
        let mut mattering = lines.iter().filter(|line| line.rule.is_some_and(|rule| self.matters(rule)));
        let name = |line: &RuleLine| translated(line.rule.map_or("", Rule::name)).to_owned();
        match shown {
            Visibility::OneByOne => mattering.map(|line| self.line(line, name(line))).collect(),
            Visibility::With(rule) if !self.matters(rule) && mattering.next().is_none() => Vec::new(),
            _ => lines.iter().zip(1..).map(|(line, number)| self.line(line, number.to_string())).collect(),
        }
    }

    /// Whether a rule that is not in Figure 2 has an effect in this run.
    fn matters(&self, rule: Rule) -> bool {
        rules::is_on(rule, &self.cx.player.world().setup().config)
            || self.cx.player.run.firings().has(rule)
            || self.flaws(Some(rule)).next().is_some()
    }

    fn flaws(&self, rule: Option<Rule>) -> impl Iterator<Item = Flaw> {
        let config = &self.cx.player.world().setup().config;
        config.flaws.iter().filter(move |flaw| Some(flaw.rule()) == rule && flaw.matters(config))
    }

    fn line(&self, line: &'static RuleLine, label: String) -> LineView {
        let index = self.now.iter().position(|(known, _)| Some(*known) == line.rule);
        let (rule, filter) = (line.rule, self.cx.screen.filter);
        let chosen = filter.server.zip(filter.rule);
        LineView {
            line,
            label,
            fired: index.map(|index| Fired::InStep(index + 1)).or_else(|| self.fired(rule?)),
            numbers: index.map_or_else(Vec::new, |index| self.now[index].1.clone()),
            flaws: self.flaws(rule).collect(),
            is_chosen: chosen.is_some() && chosen == self.server.zip(rule),
        }
    }

    fn fired(&self, rule: Rule) -> Option<Fired> {
        let at = self.cx.player.run.firings().last(self.server?, rule)?.moment.at;
        Some(if self.since.is_some_and(|since| since <= at) { Fired::Lately(at) } else { Fired::Before(at) })
    }

    fn draw(&self, view: &LineView, on: &Callback<crate::features::Command>) -> Html {
        let is = |class: &'static str, it_is: bool| it_is.then_some(class);
        let class = classes!(
            is("lit", view.fired.is_some_and(Fired::is_now)),
            is("struck", !view.flaws.is_empty()),
            is("listed", view.is_chosen),
        );
        let words = if view.flaws.is_empty() {
            html! { translated(view.line.words) }
        } else {
            html! { <><span class="unseen">{ translated("Broken: ") }</span><s>{ translated(view.line.words) }</s></> }
        };
        html! {
            <li {class}>
                <b>{ &view.label }</b>
                <div>
                    if let (Some(rule), Some(server), Some(fired), true) = (view.line.rule, self.server, view.fired, self.can_choose) {
                        <button type="button" data-rule={rule.name()} title={tr!("{}: go to the last time it fired", translated(rule.section()))}
                            onclick={click(Command::ChooseRule(server, rule), on)}>
                            { words }
                            <span class="unseen">{ language::gap() }{ screen_reader_text(fired) }</span>
                        </button>
                    } else {
                        <span>{ words }</span>
                    }
                    if (view.is_chosen || language::tag() != "en") && !view.line.quotation.is_empty() {
                        <p class="quotation" lang="en">{ view.line.quotation }</p>
                    }
                    for flaw in view.flaws.iter() {
                        <p class="became">{ tr!("{}.", text::capitalize(translated(scenario::flaw_does(*flaw)))) }</p>
                    }
                    if !view.numbers.is_empty() {
                        <p class="numbers">
                            for number in view.numbers.iter() {
                                <span>{ with_spoken_forms(number) }{ " " }</span>
                            }
                        </p>
                    }
                    if view.is_chosen && self.has_why {
                        // This button disappears when the tab changes, so use `OpenByKey`, which also moves the focus.
                        <button type="button" class="all" onclick={click(look::Command::OpenByKey(Tab::Why), on)}>
                            { translated("List every time") }
                        </button>
                    }
                </div>
            </li>
        }
    }
}

/// The rules that `server` followed in the latest step, in order. Each rule comes with texts that show the values that the server compared
/// and the result (see `LineView::numbers`).
fn latest_step(player: &Player, server: ServerId) -> Vec<(Rule, Vec<String>)> {
    let decision = Decision::latest(&player.run).filter(|decision| decision.server == server);
    let mut rules: Vec<(Rule, Vec<String>)> = Vec::new();
    for ruling in decision.iter().flat_map(|decision| &decision.rulings) {
        let mut add = |rule, numbers: Vec<String>| match rules.iter_mut().find(|(known, _)| *known == rule) {
            Some((_, known)) => known.extend(numbers),
            None => rules.push((rule, numbers)),
        };
        // A decision can involve two rules: for example, one rule starts an election and another says how to hold it. Show the comparisons
        // under the first rule and the result under the second.
        let Some(first) = ruling.reason.rule() else { continue };
        let last = ruling.reason.rules().nth(1).unwrap_or(first);
        add(first, ruling.deciding_checks().iter().map(|check| check.comparison.numbers()).collect());
        add(last, vec![format!("→ {}", ruling.verdict().1)]);
    }
    rules
}

/// The text that tells a screen reader's user when a rule of Figure 2 was last applied.
fn screen_reader_text(fired: Fired) -> String {
    match fired {
        Fired::InStep(number) => tr!("Number {number} in this step."),
        Fired::Lately(_) => tr!("Now."),
        Fired::Before(at) => tr!("Last fired at {} seconds.", text::seconds(at)),
    }
}

#[cfg(test)]
mod tests;
