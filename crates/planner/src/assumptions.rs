//! What a plan takes for granted about its product, and how much of that has been measured.

use crate::blueprint::Blueprint;
use crate::product::Product;

/// *etcd 3.5*
fn first_with_pre_vote(product: Product) -> String {
    let (major, minor) = product.first_with_pre_vote();
    format!("{} {major}.{minor}", product.program())
}

/// *Consul 1.20 or later, with Pre-Vote*
pub(crate) fn program(&Blueprint { product, timeouts, .. }: &Blueprint) -> String {
    let version = match (product, timeouts.pre_vote) {
        (_, false) => format!("{} without Pre-Vote", product.name()),
        (Product::K3s, true) => format!("k3s on {} or later, with Pre-Vote", first_with_pre_vote(product)),
        (_, true) => format!("{} or later, with Pre-Vote", first_with_pre_vote(product)),
    };
    version + if product.is_measured() { "" } else { " (not measured)" }
}

/// The version, Pre-Vote, and what has been measured.
pub(crate) fn text(&Blueprint { product, timeouts, .. }: &Blueprint) -> String {
    let (first, (major, minor)) = (first_with_pre_vote(product), product.first_with_pre_vote());
    let pre_vote = if timeouts.pre_vote {
        let older = format!("{} {major}.{}", product.program(), minor - 1);
        format!(
            "Pre-Vote is on, which has been the default since {first}. If you run an older version, enter it in the flags field, for example “{older}”."
        )
    } else {
        format!("Pre-Vote is off, which was the default before {first}.")
    };
    let measured = if product.runs_etcd() {
        "We compared the simulation with a real three-member cluster (etcd 3.4.16 with Pre-Vote). The simulated outages were up to 12\u{a0}% shorter than the real ones."
    } else {
        "The simulation uses the timers and the lease of hashicorp/raft. We compared it with real three-server clusters (Nomad 1.11.3 and Consul 1.7.3) on one machine. The simulated outages were within 20\u{a0}% of the real ones. Not measured: Vault, slow disks, and writes. \
         A real leader writes to its disk before it sends an entry, so each write time includes two disk writes if there are followers."
    };
    format!("{pre_vote} {measured}")
}
