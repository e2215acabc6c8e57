//! The deliberate flaws, each of which breaks one rule of Raft.

use check::Property;
use raft::Flaw;
use scenario::{flaw_does, rule_broken_by};
use sim::SettingKind;

use crate::features::evidence;
use crate::features::prelude::*;
use crate::features::shared::draw::switch;

/// The groups of flaws, in the order of the paper.
const GROUPS: [(&str, &[Flaw]); 5] = [
    (
        translatable("Elections"),
        &[
            Flaw::VoteTwice,
            Flaw::ForgetTerm,
            Flaw::ClearVoteOnHeartbeat,
            Flaw::SkipElectionRestriction,
            Flaw::CompareLogByIndexOnly,
            Flaw::RestartTimerOnAnyMessage,
            Flaw::NoLeaderStickiness,
            Flaw::NoPreVoteReply,
        ],
    ),
    (
        translatable("Replication and commit"),
        &[
            Flaw::CommitWithoutQuorum,
            Flaw::CommitOldTerm,
            Flaw::SkipConsistencyCheck,
            Flaw::TruncateOnStaleAppend,
            Flaw::CommitPastLastNewEntry,
            Flaw::TrustStaleAcknowledgement,
            Flaw::AcknowledgeBeforeDurable,
            Flaw::LeaderCountsUnsyncedSelf,
            Flaw::LeaderDropsUncommitted,
        ],
    ),
    (translatable("Membership"), &[Flaw::ChangeMembershipBeforeOwnCommit, Flaw::ChangeTwoServersAtOnce]),
    (
        translatable("Clients"),
        &[Flaw::ReadWithoutQuorum, Flaw::ReadBeforeOwnCommit, Flaw::NoSessions, Flaw::ReuseSessionId],
    ),
    (translatable("Snapshots"), &[Flaw::SnapshotGoesBack, Flaw::SnapshotForgetsSessions]),
];

pub(super) fn flaws(cx: &ViewContext, on: &Callback<Command>) -> Html {
    // The flaw switches are all locked or unlocked together, so checking one is enough.
    if cx.is_locked(evidence::Command::Switch(Flaw::VoteTwice, true)) {
        return Html::default();
    }
    html! {
        <section class="flaws">
            <h3>{ translated("Flaws") }<small>{ translated(" each breaks one rule") }</small></h3>
            for (title, flaws) in GROUPS {
                <h4>{ translated(title) }</h4>
                <ul class="switches">
                    for flaw in flaws {
                        { row(cx, *flaw, on) }
                    }
                </ul>
            }
            if cx.screen.location.site.is_some() {
                <p>
                    { translated("To try any other mistake, put it in your own code and watch the cluster run it: ") }
                    <a href={format!("{}?write", cx.screen.location.address)}>{ translated("Write Raft") }</a>
                </p>
            }
        </section>
    }
}

fn row(cx: &ViewContext, flaw: Flaw, on: &Callback<Command>) -> Html {
    let setup = cx.player.world().setup();
    let is_on = setup.flaws().has(flaw);
    let (control, refusal) = cx.checked(evidence::Command::Switch(flaw, !is_on));
    let endangered = Property::endangered_by(flaw).map_or(translatable("availability only"), Property::name);
    let words = html! {
        <>
            <b>{ flaw.name() }</b>
            <small>{ translated(flaw_does(flaw)) }</small>
            <small class="breaks">
                { translated("breaks: ") }{ translated(rule_broken_by(flaw)) }{ " · " }{ translated(flaw.rule().name()) }{ " · " }{ translated(flaw.section()) }
            </small>
            <small>{ translated("endangers: ") }{ translated(endangered) }</small>
            if !flaw.matters(&setup.config) {
                <small class="idle">{ tr!("has no effect while {} is off", needs(flaw).description().name) }</small>
            }
        </>
    };
    html! { <li data-flaw={flaw.name()}>{ switch(control, is_on, refusal, words, on) }</li> }
}

/// The option that must be on for this flaw to have an effect.
fn needs(flaw: Flaw) -> SettingKind {
    match flaw {
        Flaw::NoLeaderStickiness => SettingKind::LeaderStickiness,
        Flaw::NoPreVoteReply => SettingKind::PreVote,
        _ => SettingKind::Sessions,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_flaw_has_one_switch() {
        let mut shown: Vec<Flaw> = GROUPS.iter().flat_map(|(_, flaws)| *flaws).copied().collect();
        shown.sort_unstable();
        assert_eq!(shown, Flaw::ALL);
    }

    #[test]
    fn a_flaw_names_the_option_that_it_needs() {
        for flaw in Flaw::ALL {
            let mut setup = sim::Setup::default();
            if flaw.matters(&setup.config) {
                continue;
            }
            setup.set(needs(flaw).switched(true));
            assert!(flaw.matters(&setup.config), "{}", flaw.name());
        }
    }
}
