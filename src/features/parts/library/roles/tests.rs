use sim::{Action, ServerAction, Setup, Status};

use super::change::Arrow;
use super::geometry::{Geometry, MIN_PITCH};
use super::sample::{Fault, Sample};
use super::tracker::{MIN_LIT_US, TRAVEL_US, Tracker};
use crate::effect::PictureFormat;
use crate::features::prelude::*;
use crate::features::tests::page;
use crate::ui::point::{Rect, vector};

fn labels(tracker: &Tracker, run: &Experiment) -> Vec<String> {
    tracker.lit(run.world()).into_iter().map(|(change, servers)| change.words(servers)).collect()
}

#[test]
#[ignore = "slow"]
fn each_change_of_role_lights_its_arrow_and_a_jump_back_lights_the_same() {
    use ServerAction::{Crash, Restart, TimeOut};
    for (servers, pre_vote) in (1..=9).flat_map(|servers| [(servers, false), (servers, true)]) {
        let mut setup = Setup { servers, seed: servers.into(), ..Setup::default() };
        setup.config.pre_vote = pre_vote;
        let (mut run, mut tracker, mut seen) =
            (Experiment::bare(setup).unwrap(), Tracker::default(), Vec::new());
        tracker.follow(&run);
        for step in 1..=600_usize {
            let before: Vec<Status> = run.world().hosts().iter().map(Host::status).collect();
            let server = ServerId::new((step / 150) as u8 % servers + 1);
            let fault = Action::Server(server, [Crash, Restart, TimeOut][step / 50 % 3].clone());
            if step % 50 != 0 || run.act(fault).is_err() {
                run.step();
            }
            tracker.follow(&run);
            tracker.rest();
            let lit = tracker.lit(run.world());
            for (host, before) in run.world().hosts().iter().zip(before) {
                match lit.iter().find(|(_, servers)| servers.contains(host.id())) {
                    Some((change, _)) => assert_eq!(change.arrow.ends()[1], host.status()),
                    None => assert!([before, Status::Crashed].contains(&host.status())),
                }
            }
            seen.push((run.moment(), labels(&tracker, &run)));
        }
        for (moment, expected) in seen.into_iter().rev().step_by(23) {
            run.seek(moment);
            tracker.follow(&run);
            assert_eq!(labels(&tracker, &run), expected, "{servers} servers, {pre_vote}, {moment:?}");
            assert!(!tracker.is_busy(), "no server travels");
        }
    }
}

#[test]
fn servers_share_a_label_which_outlasts_a_quick_next_change() {
    let Sample { mut run, mut tracker } = Sample::new();
    let (first, second) = (ServerId::new(1), ServerId::new(2));
    for server in [first, second, first] {
        run.act(Action::Server(server, ServerAction::Campaign)).unwrap();
        tracker.follow(&run);
    }
    tracker.pass(TRAVEL_US);
    assert_eq!([tracker.trip(first), tracker.trip(second)], [Some((Arrow::Retry, 0.0)), None]);
    assert_eq!(labels(&tracker, &run), ["S1 and S2 started an election", "S1 tried again"]);
    tracker.pass(MIN_LIT_US);
    assert_eq!(labels(&tracker, &run), ["S1 tried again"]);
}

#[test]
fn the_recap_shows_the_arrow_of_each_button_and_then_rests_in_any_order() {
    let settle = |sample: &mut Sample| {
        let mut arrows = Vec::new();
        for _ in 0..400 {
            arrows.extend(sample.tracker.lit(sample.run.world()).iter().map(|(change, _)| change.arrow));
            sample.pass(100_000);
        }
        assert!(!sample.is_busy());
        arrows
    };
    for order in 0..27 {
        let mut sample = Sample::new();
        assert!(!settle(&mut sample).contains(&Arrow::Concede));
        for (turn, index) in [order % 3, order / 3 % 3, order / 9].into_iter().enumerate() {
            let (fault, label) = sample.faults()[index].clone();
            sample.toggle(fault);
            let expected = match (fault, label.ends_with("leader")) {
                (_, true) => Arrow::Campaign,
                (Fault::Crash, _) => Arrow::Start,
                (Fault::Cut, _) => Arrow::StepDown,
                (Fault::Tie, _) if turn == 0 => Arrow::Retry,
                // After an earlier fault, the former leader can be the next server to time out. In that case, a tied election doesn't
                // always make a candidate retry, so expect only that a candidate concedes.
                (Fault::Tie, _) => Arrow::Concede,
            };
            assert!(settle(&mut sample).contains(&expected), "{order}: {label}");
        }
    }
}

#[test]
fn in_any_room_each_server_has_a_seat_of_its_own_and_no_label_lies_on_a_card() {
    for servers in 1..=9 {
        for (width, height) in
            (276..1_300).step_by(19).flat_map(|width| [0, 250, 400, 900].map(|height| (width, height)))
        {
            let geometry = Geometry::new(vector(width.into(), height.into()), servers);
            let seat = |index| geometry.seat(Status::Leader, index);
            for index in 0..servers {
                assert!(
                    geometry
                        .card(Status::Leader)
                        .contains(Rect::new(seat(index), vector(MIN_PITCH, MIN_PITCH)))
                );
                assert!((0..index).all(|other| geometry.pitch - 0.01 < seat(other).distance(seat(index))));
            }
            let mut areas = Vec::from(
                [Status::Follower, Status::Candidate, Status::Leader].map(|role| geometry.card(role)),
            );
            for label in Arrow::ALL.map(|arrow| geometry.course(arrow).label) {
                assert!(areas.iter().all(|area| !area.overlaps(label)), "{servers} in {width}×{height}");
                areas.push(label);
            }
        }
    }
}

#[test]
fn a_host_page_locks_saving_the_roles_like_saving_the_cluster() {
    let page = page("controls=-save-png");
    let is_locked = |format| page.lock(&super::Command::Save(format).into()).is_some();
    assert!(is_locked(PictureFormat::Png) && !is_locked(PictureFormat::Svg));
}
