//! The cards that show the details of a server, a message or a log entry. This module also decides whether the selection gets a menu or a
//! card.

use player::Opened;
use player::servers::is_cut_off;
use sim::Packet;

use crate::features::prelude::*;
use crate::ui::{CardFact, facts, spoken};

impl Screen {
    /// Whether a server has a card. For beginners, and in the tasks of the ticket shop lessons, it only has a menu.
    pub(crate) fn has_server_cards(&self, player: &Player) -> bool {
        let is_too_early = match self.detail(player) {
            Detail::Tools => false,
            Detail::Values => true,
            Detail::Logs => player.names().are_given() && player.is_hands_on_task(),
        };
        !is_too_early && self.visible(player).shows(Panel::Card)
    }

    /// Whether the page can show what a server knows, and how it decides. Other Raft implementations don't report that.
    pub(crate) fn looks_inside(&self, player: &Player) -> bool {
        self.has_server_cards(player) && !player.has_guests() && !player.world().is_replaying()
    }

    /// The server or message whose menu is open.
    pub(crate) fn menu(&self, player: &Player) -> Option<Selected> {
        let is_open = player.inspection.opened == Opened::Menu && self.visible(player).shows(Panel::Card);
        player.selection().filter(|_| is_open)
    }

    /// The feature that draws the open card of a server, a message or an entry.
    pub(crate) fn card(&self, player: &Player) -> Option<LazyFeature> {
        let shows = |panel| self.visible(player).shows(panel);
        match player.selection() {
            _ if player.inspection.opened != Opened::Card => None,
            Some(Selected::Server(_)) => self.has_server_cards(player).then_some(LazyFeature::Inside),
            Some(Selected::Message(_)) => shows(Panel::Card).then_some(LazyFeature::MessageCard),
            None => (player.inspection.cell.is_some()
                && !player.hides_forecasts()
                && shows(Panel::Tab(Tab::Logs)))
            .then_some(LazyFeature::EntryCard),
        }
    }

    /// Closes a new selection's card if it would take the place of *Why not?*, which answers questions about the selection.
    pub(crate) fn spare_why_not(&self, player: &mut Player) {
        if self.has_drawer(player) && self.is_open(Tab::WhyNot) {
            player.close_menu_or_card();
        }
    }

    /// Whether a card covers a part of the page, such as a lesson's text. With *Details*, cards are in the drawer instead.
    pub(crate) fn has_covering_card(&self, player: &Player) -> bool {
        self.card(player).is_some() && self.detail(player) != Detail::Tools
    }
}

/// The card of a server, a decision or a message.
pub(crate) struct Card {
    pub(crate) class: Classes,
    pub(crate) title: String,
    pub(crate) subtitle: String,
    /// The controls beside the heading.
    pub(crate) controls: Html,
    pub(crate) body: Html,
}

impl Card {
    pub(crate) fn draw(self) -> Html {
        let Card { class, title, subtitle, controls, body } = self;
        let name = &title;
        let label = if subtitle.is_empty() { title.clone() } else { tr!("{name}, {subtitle}") };
        html! {
            <div role="group" class={classes!("card", "of-selection", class)} aria-label={spoken(&label)}>
                <div class="card-top"><h2>{ title }{ " " }<span>{ subtitle }</span></h2>{ controls }</div>
                <div class="holds" tabindex="0" role="group" aria-label={translated("Details")}>{ body }</div>
            </div>
        }
    }
}

/// A group of facts in a card.
pub(crate) fn section(title: &'static str, list: &[CardFact]) -> Html {
    html! {
        <section>
            if !title.is_empty() {
                <h3>{ translated(title) }</h3>
            }
            { facts(list) }
        </section>
    }
}

/// A server's role and term, and anything unusual about it.
pub(crate) fn condition(cx: &ViewContext, host: &Host) -> String {
    if cx.player.you().is_some_and(|you| you != host.id()) && cx.player.waits_for_answer() {
        return String::new();
    }
    let disk = host.disk();
    let corrupt = if disk.has_corrupt_snapshot() {
        translatable(" · corrupt snapshot")
    } else {
        translatable(" · corrupt entry")
    };
    let conditions = [
        (host.is_paused(), translatable(" · paused")),
        (is_cut_off(cx.player.world(), host.id()), translatable(" · cut off")),
        (host.is_disk_full(), translatable(" · disk full")),
        (disk.corrupt().is_some(), corrupt),
        (host.is_witness(), translatable(" · witness")),
        (host.is_preferred(), translatable(" · preferred")),
    ];
    let mut words = translated(host.status().name()).to_owned();
    words.extend((!cx.screen.is_plain(cx.player)).then(|| tr!(" · term {}", host.term())));
    words.extend(conditions.into_iter().filter_map(|(holds, words)| holds.then_some(translated(words))));
    words
}

/// The sender and the receiver of a message.
pub(crate) fn route(packet: &Packet) -> String {
    format!("{} → {}", text::endpoint(packet.from()), text::endpoint(packet.to()))
}
