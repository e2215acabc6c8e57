//! The card with the evidence for a broken guarantee: a headline, and a numbered list of events. The same numbers appear as markers in the
//! picture of the cluster.

use check::Property;
use experiment::{Evidence, Witness};
use player::{NO_FLAW, Spotlight, moment_of};
use scenario::narrate_verdict;
use web_sys::HtmlElement;

use crate::features::prelude::*;
use crate::features::{Command as AnyCommand, evidence, look};
use crate::platform::find;
use crate::ui::with_spoken_forms;

/// The evidence card. It has no state of its own, because the `Player` stores the evidence.
#[derive(Default)]
pub struct State;

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<AnyCommand>) -> Html {
        card(cx, on).unwrap_or_default()
    }
}

commands! {
    "promises", "Broken guarantees" {
        /// Replay the run without the flaws.
        WithoutFlaws = button("without-flaws", "Fix and replay", "Replay without the flaw")
            .help("Replay your actions on a new branch, with the flaw switched off").keys(&["Y"]);
        /// Go to the moment when a guarantee breaks, and show the evidence. The second field is the index of the violation, or `None` for
        /// the latest violation.
        Show(Moment, Option<usize>) = one_of(&["broken", "look-into"]);
        /// Show the evidence that a session was saved with, and stay at the current moment. The string is the guarantee's id.
        Reopen(Moment, String) = IDLE;
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        let has_flaws = cx.player.run.has_flaws() || cx.player.run.has_surroundings();
        Availability::disabled_if(*self == Command::WithoutFlaws && !has_flaws, NO_FLAW)
    }

    fn run(self, _: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::WithoutFlaws => {
                let plays = player.is_free_play()
                    && screen.panels.shows(Panel::Caption)
                    && screen.allowed.allows("play");
                player.begin_without_flaws(!screen.plays_by_hand(player), plays);
                if plays && screen.has_sheet(player) {
                    screen.effects.push(SideEffect::of_part(|root, _| uncover_replay(&root)));
                }
            }
            Command::Reopen(moment, property) => player.reopen_evidence(moment, &property),
            Command::Show(moment, index) => {
                player.deselect();
                player.inspection.spotlight = Spotlight::awaiting(moment, index);
                player.go_to_moment(moment);
                screen.focus(Focus::Evidence);
            }
        }
    }
}

/// Closes *Details* if it covers the buttons of free play, as it does on a phone. Only the style sheet knows whether it does.
fn uncover_replay(root: &HtmlElement) {
    let is_covered = find::<HtmlElement>(root, ".actions").is_some_and(|buttons| buttons.offset_width() == 0);
    if is_covered && let Some(close) = find::<HtmlElement>(root, "[data-control='all-tools']") {
        close.click();
    }
}

/// The card's headline, such as *Election Safety is broken: S1 and S3 were both elected in term 4*. The card stays open when the visitor
/// goes back to before the violation, and the headline then says that the guarantee *will be* broken.
fn headline(found: &Evidence, now: Moment) -> String {
    let sentence = narrate_verdict(&found.verdict);
    let detail = sentence.detail.trim_end_matches(['.', '。']);
    if now < moment_of(&found.verdict) {
        let (property, at) = (translated(found.verdict.property.name()), text::seconds(found.verdict.at));
        return tr!("{property} will be broken at {at} s: {detail}");
    }
    tr!("{}: {detail}", sentence.headline)
}

/// The command that goes to the decisive moment. If a server voted twice in one term, this is its second vote. Otherwise, it is
/// the violation itself.
fn go_to_decisive_moment(found: &Evidence) -> evidence::Command {
    let shared = found.shared();
    let is_shared = |witness: &&Witness| witness.server.is_some_and(|server| shared.contains(server));
    if let Some(vote) = found.witnesses.iter().rfind(is_shared) {
        return evidence::Command::GoToVote(vote.moment);
    }
    evidence::Command::GoToBreak(found.witnesses.last().map_or(moment_of(&found.verdict), |last| last.moment))
}

/// Draws the card. Returns `None` if no evidence is open.
fn card(cx: &ViewContext, on: &Callback<AnyCommand>) -> Option<Html> {
    let found = cx.player.inspection.spotlight.evidence()?;
    let now = cx.player.run.moment();
    let clients =
        (found.verdict.property == Property::Linearizability).then_some(look::Command::Open(Tab::Clients));
    Some(html! {
        <div role="group" class="card evidence" aria-label={translated("Evidence")}>
            <div class="card-top">
                <h2 data-say="">{ with_spoken_forms(&format!("✕ {}", headline(found, now))) }</h2>
                { button(evidence::Command::Close, None, on) }
            </div>
            <ol class="witnesses">
                for found in &found.witnesses {
                    { witness(found, now, on) }
                }
            </ol>
            if found.gave_up {
                <p>{ translated("The other events are too far back. Press v or V to go there.") }</p>
            }
            { majorities(found) }
            <div class="acts">
                { cx.button(go_to_decisive_moment(found), on) }
                { cx.button(Command::WithoutFlaws, on) }
                { cx.buttons(clients, on) }
            </div>
        </div>
    })
}

/// Draws one event of the evidence as a button that goes to that event.
fn witness(
    Witness { moment, headline, detail, .. }: &Witness,
    now: Moment,
    on: &Callback<AnyCommand>,
) -> Html {
    let control = AnyCommand::Evidence(evidence::Command::Witness(*moment));
    html! {
        <li aria-current={(moment.events == now.events).then_some("step")}>
            <button type="button" data-control={control.id()} onclick={click(control, on)}>
                <span class="says"><b>{ headline }</b>{ " " }<small>{ detail }</small></span>
                <time>{ text::seconds(moment.at) }</time>
            </button>
        </li>
    }
}

/// If two leaders were elected, lists who voted for each, and then the servers that caused the problem by voting for both.
fn majorities(found: &Evidence) -> Html {
    html! {
        if 1 < found.majorities.len() {
            <p class="majorities">
                for (leader, voters) in &found.majorities {
                    <span><b>{ tr!("voted for {leader}") }</b>{ translated(": ") }{ text::servers(*voters) }</span>
                }
                <span class="shared">{ translated("voted for both: ") }<b>{ text::servers(found.shared()) }</b></span>
            </p>
        }
    }
}
