//! Generates random scenarios of a cluster with faults. They are plain scenario text, so anyone can rerun them.

use raft::Dice;

/// Possible logs for five servers after a few terms. The first set of logs is Figure 8 (c) of the paper, without S1's last entry.
const PASTS: [&[&str]; 4] = [
    &["S1 S2 S3 term 4 log 1 2", "S4 term 4 log 1", "S5 term 4 log 1 3"],
    &["S1 term 4 log 1 2 4", "S2 S3 term 4 log 1 2", "S4 term 4 log 1", "S5 term 4 log 1 3"],
    &["S1 S2 S3 term 3 log 1 2", "S4 S5 term 3 log 1"],
    &["S1 term 5 log 1 4", "S2 S3 term 5 log 1 2 5", "S4 S5 term 5 log 1 2"],
];

/// Faults that operators run into, and the commands that they use. `#` is a placeholder for a server.
const OPERATIONS: [&str; 14] = [
    "resign leader",
    "prefer #",
    "witness #",
    "clock # forward 200ms",
    "clock # back 200ms",
    "corrupt #",
    "corrupt # entry 1",
    "repair all",
    "truncate all",
    "option apply-time 200ms",
    "option # apply-time 1s",
    "backup #",
    "restore #",
    "force-new-cluster #",
];

/// Seeds from this value up also generate full disks.
pub(super) const FULL_DISKS: u64 = 1 << 32;
/// Seeds from this value up also generate the faults and commands in `OPERATIONS`.
pub(super) const OPERATORS: u64 = 1 << 33;

/// Seeds from this value up generate clusters that behave like etcd, or have some of etcd's options. They can also corrupt a
/// snapshot, and force a new cluster with several voters.
pub(super) const LIKE_ETCD: u64 = 1 << 34;
/// Seeds from this value up generate clusters that behave like hashicorp/raft instead of etcd.
pub(super) const LIKE_HASHICORP: u64 = 1 << 35;

/// Generates the lines of a random scenario. The tests ask their questions about the moment when the scenario ends.
pub(super) fn scenario(seed: u64) -> Vec<String> {
    let dice = &mut Dice::keyed(seed, &[61]);
    let disks = &mut Dice::keyed(seed, &[62]);
    let operator = &mut Dice::keyed(seed, &[63]);
    let servers = pick(dice, &[3, 3, 4, 5, 5]);
    let mut lines = vec![format!("servers {servers}"), format!("seed {seed}")];
    for option in [
        "complete",
        "pre-vote on",
        "check-quorum on",
        "no-op on",
        "leader-stickiness on",
        "leader-stickiness on\noption lease-reads on",
        "max-in-flight 8",
        "compact-after 3",
        "client-attempts 2",
    ] {
        if dice.below(4) == 0 {
            lines.push(format!("option {option}"));
        }
    }
    let etcd = &mut Dice::keyed(seed, &[64]);
    if LIKE_ETCD <= seed {
        lines.retain(|line| !line.contains("lease-reads") && !line.contains("complete"));
        let options = [
            "ticks on",
            "quorum-windows on",
            "leader-waits on",
            "late-pre-votes on",
            "in-order on",
            "force-truncates on",
        ];
        match etcd.below(2) {
            _ if LIKE_HASHICORP <= seed => lines.insert(2, "option like-hashicorp".to_owned()),
            0 => lines.insert(2, "option like-etcd".to_owned()),
            _ => lines.extend(
                options.iter().filter(|_| etcd.below(3) != 0).map(|option| format!("option {option}")),
            ),
        }
    }
    if servers == 5 && dice.below(3) == 0 {
        lines.extend(pick(dice, &PASTS).iter().map(|state| format!("state {state}")));
    }
    if dice.below(3) != 0 {
        lines.push(format!("elect S{}", 1 + dice.below(servers)));
    }
    for _ in 0..2 + dice.below(14) {
        lines.push(line(dice, servers));
        if disks.below(4) == 0 && FULL_DISKS <= seed {
            let (server, how) = (1 + disks.below(servers), pick(disks, &["full", "full", "full", "free"]));
            lines.push(format!("try disk S{server} {how}"));
        }
        if operator.below(3) == 0 && OPERATORS <= seed {
            lines.push(format!(
                "try {}",
                pick(operator, &OPERATIONS).replace('#', &format!("S{}", 1 + operator.below(servers)))
            ));
        }
        if LIKE_ETCD <= seed && etcd.below(6) == 0 {
            let rare = [
                "try corrupt leader snapshot",
                "try restore S1 S2",
                "try force-new-cluster S2 S3",
                "wait 1s",
                "wait 1500ms",
            ];
            lines.push(pick(etcd, &rare).to_owned());
        }
        if dice.below(3) != 0 {
            lines.push(format!("wait {}ms", pick(dice, &[3, 10, 25, 60, 150, 400])));
        }
    }
    lines
}

fn pick<T: Clone>(dice: &mut Dice, of: &[T]) -> T {
    of[dice.below(of.len() as u64) as usize].clone()
}

/// A line with a random action. The line uses `try`, so an impossible action has no effect.
fn line(dice: &mut Dice, servers: u64) -> String {
    let [one, other, third] = [(); 3].map(|()| format!("S{}", 1 + dice.below(servers)));
    let way = pick(dice, &["->", "->", "<->"]);
    let kind =
        pick(dice, &["", "", "", " AppendEntries", " Heartbeat", " AppendEntriesReply", " RequestVote"]);
    let value = dice.below(90);
    let does = match dice.below(34) {
        0..8 => format!("request C{} set x {value}", 1 + dice.below(3)),
        8 => format!("request C{} {one} get x", 1 + dice.below(3)),
        9 => format!("cut {one} {way} {other}"),
        10 => format!("cut {one} {way} all"),
        11 => format!("partition {one} {other}"),
        12 => "heal".to_owned(),
        13 => format!("loss {one} {way} {other} {}%", pick(dice, &[20, 100])),
        14 => format!("intercept drop {one}->{other}{kind}"),
        15 => format!("intercept hold {one}->{other}{kind}"),
        16 => format!("intercept {} from {one}{kind}", pick(dice, &["drop", "hold"])),
        17 => "intercept off".to_owned(),
        18 => format!("{} all from {one}", pick(dice, &["drop", "hold", "release"])),
        19 => format!("disk {one} {other} {}", pick(dice, &["40ms", "400ms", "3600s", "1ms"])),
        20 => format!("pause {one}"),
        21 => "resume all".to_owned(),
        22 => format!("crash {one}"),
        23 => format!("crash {one} {other}"),
        24 => "restart all".to_owned(),
        25 => format!("remove {one}"),
        26 => format!("add S{}", servers + 1),
        27 => format!("add S{} learner", servers + 1),
        28 => format!("campaign {one}"),
        29 => format!("transfer {one}"),
        31 => format!("crash {one} lossy"),
        32 => format!("wipe {one}"),
        30 => format!("clock {one} {}%", pick(dice, &[50, 90, 110, 200])),
        _ => format!("replace {one} {other} {third}"),
    };
    format!("try {does}")
}
