//! The Figure 2 panel: the rules of the paper, with the values of a server. Lines light up when they fire.

mod command;

mod state;

use player::decision::Decision;
use raft::{Flaw, Rule};

use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::context::Slot;
use crate::features::shared::pane::answer_first;
use crate::platform::scroll;
use crate::ui::facts;

use crate::features::shared::rules::{self, FigureBox, RuleLine, Visibility};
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

/// The Figure 2 panel. It has no state.
#[derive(Default)]
pub struct State;

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        figure_two(cx, on)
    }
}

/// A line as it is now.
#[derive(PartialEq, Debug)]
struct LineView {
    line: &'static RuleLine,
    /// Its number in its group, or the name of its rule.
    label: String,
    fired: Option<Fired>,
    /// What the server compared just now.
    numbers: Vec<String>,
    /// The flaws that break it.
    flaws: Vec<Flaw>,
    /// Whether the Why panel lists only this line. Then a link leads there.
    is_listed: bool,
}

/// When a line last fired.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Fired {
    /// In the latest step, in this order.
    InStep(usize),
    /// A moment ago, during playback.
    Lately,
    Before(Time),
}

impl Fired {
    fn is_now(self) -> bool {
        !matches!(self, Fired::Before(_))
    }
}

/// The Figure 2 panel. While paused, it scrolls to the lines that have just fired.
fn figure_two(cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
    let figure = FigureView::new(cx);
    let has_switches =
        cx.availability(look::Command::Open(Tab::World)) == Availability::Enabled && !cx.player.has_guests();
    let step = (!cx.player.is_playing()).then(|| cx.player.world().events());
    let parts =
        |parts: &'static [FigureBox]| parts.iter().map(|part| figure.part(part, on)).collect::<Html>();
    html! {
        <Figure {step} server={figure.server} rule={cx.screen.filter.rule}>
            if has_switches { <div class="variants">{ cx.slot(Slot::VariantsOfRaft, on) }</div> }
            <div>{ figure.state(on) }{ parts(rules::LEFT) }</div>
            <div>{ parts(rules::RIGHT) }</div>
            <div>{ parts(rules::MORE) }</div>
        </Figure>
    }
}

#[derive(PartialEq, Properties)]
struct FigureProps {
    /// The latest step. None during playback, when lines must not move.
    step: Option<u64>,
    server: Option<ServerId>,
    rule: Option<Rule>,
    children: Html,
}

#[component]
fn Figure(FigureProps { step, server, rule, children }: &FigureProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), *step, *server, *rule), |(node, step, ..)| {
        if let (Some(panel), Some(_)) = (node.cast(), step) {
            scroll::reveal(&panel, ".lit");
            scroll::reveal(&panel, ".listed.lit");
        }
    });
    html! {
        <div ref={node} role="group" class={classes!("figure-2", step.map(|_| "still"))} aria-label={translated("Figure 2")} tabindex="0">
            { children.clone() }
        </div>
    }
}

/// The selected server, or the one of the chosen line, or the leader, or S1.
fn server(cx: &ViewContext) -> ServerId {
    let world = cx.player.world();
    let of_line = cx.screen.filter.server.filter(|_| cx.screen.filter.rule.is_some());
    let chosen = cx.player.selected_server().or(of_line).filter(|server| world.host(*server).is_some());
    chosen.or(world.leader()).unwrap_or(ServerId::new(1))
}

/// The inputs for drawing the lines of the figure.
struct FigureView<'a> {
    cx: &'a ViewContext<'a>,
    /// The server whose values are shown. None while a question waits for its answer, which the run must not give away.
    server: Option<ServerId>,
    /// The rules that the server followed in the latest step, in order, with the numbers that it compared.
    now: Vec<(Rule, Vec<String>)>,
    /// During playback, lines that fired since this time are highlighted. A single step is too short to see.
    since: Option<Time>,
    /// Whether choosing a line goes to the moment when it last fired.
    is_open: bool,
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
            is_open: !cx.is_locked(choose),
            has_why: cx.availability(look::Command::Open(Tab::Why)) == Availability::Enabled,
        }
    }

    /// The state of the server; only its names while a question waits.
    fn values(&self) -> state::Groups {
        let id = server(self.cx);
        self.cx.player.world().host(id).map_or_else(Default::default, |host| match self.server {
            Some(_) => state::groups(host, self.cx.player.changed().before(id)),
            None => state::without_values(host),
        })
    }

    fn state(&self, on: &Callback<crate::features::Command>) -> Html {
        html! {
            <section>
                <h3>
                    { translated("State") }
                    if let Some(server) = self.server {
                        <small>{ language::gap() }{ tr!("of {server}") }</small>
                    }
                </h3>
                if self.server.is_none() {
                    { answer_first() }
                }
                for (index, (name, values)) in self.values().iter().enumerate() {
                    <h4>{ translated(name) }</h4>
                    if index == 0 {
                        <ol class="named">{ self.draw(&self.line(&rules::ON_DISK, String::new()), on) }</ol>
                    }
                    { facts(values) }
                }
            </section>
        }
    }

    /// A box, or nothing if none of its lines matters.
    fn part(&self, part: &'static FigureBox, on: &Callback<crate::features::Command>) -> Html {
        let groups = part.groups().map(|(heading, lines)| (heading, self.group(part.shown, lines)));
        let groups: Vec<_> = groups.filter(|(_, lines)| !lines.is_empty()).collect();
        if groups.is_empty() {
            return Html::default();
        }
        html! {
            <section key={part.name}>
                <h3>{ translated(part.name) }<small>{ " " }{ translated(part.when) }</small></h3>
                for (heading, lines) in groups {
                    if !heading.is_empty() {
                        <h4>{ translated(heading) }</h4>
                    }
                    <ol class={(part.shown == Visibility::OneByOne).then_some("named")}>
                        { for lines.iter().map(|line| self.draw(line, on)) }
                    </ol>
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
            is_listed: self.has_why && chosen.is_some() && chosen == self.server.zip(rule),
        }
    }

    fn fired(&self, rule: Rule) -> Option<Fired> {
        let at = self.cx.player.run.firings().last(self.server?, rule)?.moment.at;
        Some(if self.since.is_some_and(|since| since <= at) { Fired::Lately } else { Fired::Before(at) })
    }

    fn draw(&self, view: &LineView, on: &Callback<crate::features::Command>) -> Html {
        let is = |class: &'static str, it_is: bool| it_is.then_some(class);
        let class = classes!(
            is("lit", view.fired.is_some_and(Fired::is_now)),
            is("struck", !view.flaws.is_empty()),
            is("listed", view.is_listed),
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
                    if let (Some(rule), Some(server), Some(fired), true) = (view.line.rule, self.server, view.fired, self.is_open) {
                        <button type="button" data-rule={rule.name()} title={tr!("{}: go to the last time it fired", translated(rule.section()))}
                            onclick={click(Command::ChooseRule(server, rule), on)}>
                            { words }
                            <span class="unseen">{ language::gap() }{ screen_reader_text(fired) }</span>
                        </button>
                    } else {
                        <span>{ words }</span>
                    }
                    if language::tag() != "en" && !view.line.quotation.is_empty() {
                        <p class="quotation" lang="en">{ view.line.quotation }</p>
                    }
                    for flaw in view.flaws.iter() {
                        <p class="became">{ tr!("{}.", text::capitalize(translated(scenario::flaw_does(*flaw)))) }</p>
                    }
                    if !view.numbers.is_empty() {
                        <p class="numbers">
                            for number in view.numbers.iter() {
                                <span>{ number }{ " " }</span>
                            }
                        </p>
                    }
                    if view.is_listed {
                        // The focus moves along, because this button goes away.
                        <button type="button" class="all" onclick={click(look::Command::OpenByKey(Tab::Why), on)}>
                            { translated("List every time") }
                        </button>
                    }
                </div>
                { view.fired.map(mark) }
            </li>
        }
    }
}

/// The rules that a server followed in the latest step, in order, each with its numbers.
fn latest_step(player: &Player, server: ServerId) -> Vec<(Rule, Vec<String>)> {
    let decision = Decision::latest(&player.run).filter(|decision| decision.server == server);
    let mut rules: Vec<(Rule, Vec<String>)> = Vec::new();
    for ruling in decision.iter().flat_map(|decision| &decision.rulings) {
        let mut add = |rule, numbers: Vec<String>| match rules.iter_mut().find(|(known, _)| *known == rule) {
            Some((_, known)) => known.extend(numbers),
            None => rules.push((rule, numbers)),
        };
        // One rule starts an election, and another one says how.
        let Some(first) = decision.as_ref().and_then(|decision| decision.rule_of(ruling)) else { continue };
        let last = ruling.reason.rules().nth(1).unwrap_or(first);
        add(first, ruling.deciding_checks().iter().map(|check| check.comparison.numbers()).collect());
        add(last, vec![format!("→ {}", ruling.verdict().1)]);
    }
    rules
}

/// When a line last fired, for a screen reader.
fn screen_reader_text(fired: Fired) -> String {
    match fired {
        Fired::InStep(number) => tr!("Number {number} in this step."),
        Fired::Lately => tr!("Now."),
        Fired::Before(at) => tr!("Last fired at {} seconds.", text::seconds(at)),
    }
}

fn mark(fired: Fired) -> Html {
    match fired {
        Fired::InStep(number) => html! { <i aria-hidden="true">{ number }</i> },
        Fired::Lately => html! { <time aria-hidden="true">{ translated("now") }</time> },
        Fired::Before(at) => html! { <time aria-hidden="true">{ text::seconds(at) }</time> },
    }
}

#[cfg(test)]
mod tests;
