//! The commands of the space–time diagram.

use super::State;
use super::state::Pixel;
use crate::effect::{Picture, PictureFormat};
use crate::features::prelude::*;
use crate::features::shared::screen::Redraw;
use crate::platform::picture::save_picture;

commands! {
    "space-time", "Space–time" {
        /// Scroll back by a quarter of the width.
        Earlier = button("strip-earlier", "", "Scroll back").icon(icon::BACK).keys(&["["]).inside();
        /// Scroll forward by a quarter of the width.
        Later = button("strip-later", "", "Scroll forward").icon(icon::FORWARD).keys(&["]"]).inside();
        /// Zoom out.
        ZoomOut = button("strip-zoom-out", "", "Zoom out").icon(icon::ZOOM_OUT).keys(&["{"]).inside();
        /// Zoom in.
        ZoomIn = button("strip-zoom-in", "", "Zoom in").icon(icon::ZOOM_IN).keys(&["}"]).inside();
        /// Resume scrolling with the cursor, which is the line that marks the current time.
        ToCursor = button("strip-to-cursor", "", "Follow the cursor").icon(icon::END).help("Follow the cursor again");
        /// Show or hide heartbeats.
        Heartbeats = button("strip-heartbeats", "Heartbeats", "Heartbeats")
            .help("Show heartbeats and their replies");
        /// Save the diagram as a picture.
        Save = button("strip-save", "Save SVG", "Save SVG").help("Save the diagram as SVG");
        /// Show the fields of a message in a card. The message is the one whose arrival or loss is being explained.
        ShowFields = button("strip-fields", "Fields", "Show the fields of this message");
        /// Report the diagram's new width and height, in pixels.
        Measure(u32, u32) = IDLE;
        /// Scroll so that the visible part begins at this time. Sent while the visitor drags the diagram.
        BeginAt(Time) = IDLE;
        /// The visitor has stopped dragging.
        EndDrag = IDLE;
        /// The pointer has moved to this position, or has left the diagram (`None`).
        Hover(Option<Pixel>) = IDLE;
        /// The visitor clicked at this position. Explain the message there, or go to that time if there is no message.
        Press(Pixel) = NAVIGATION;
        /// Select the next (`true`) or the previous (`false`) message, in the order of sending.
        SelectNext(bool);
        /// Move the selection down (`true`) or up (`false`) to another sender's lane, and select the message there that is closest in time.
        SelectInNextLane(bool);
        /// Explain the selected message.
        Explain = NAVIGATION;
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        let (less, more) = cx.state.can_zoom();
        match self {
            Command::Measure(..) => Availability::Enabled,
            _ if !cx.screen.is_open(Tab::SpaceTime) => Availability::Hidden,
            Command::ZoomIn => Availability::disabled_if(!less, translatable("This is the highest zoom")),
            Command::ZoomOut => {
                Availability::disabled_if(!more, translatable("The diagram shows 30 s at most"))
            }
            Command::ToCursor => Availability::visible_if(cx.state.is_pinned),
            Command::ShowFields => Availability::visible_if(cx.state.explained(cx.player).is_some()),
            _ => Availability::Enabled,
        }
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        let (from, quarter) = (state.from, state.span_fraction(4));
        screen.redraw = match self {
            Command::Press(_) | Command::Explain | Command::ShowFields => Redraw::All,
            // While the visitor drags or hovers, update only the drawing rather than the whole panel.
            Command::BeginAt(_) | Command::Hover(_) => Redraw::Played(0),
            _ => Redraw::Panel,
        };
        match self {
            Command::Earlier => state.pan_to(from - quarter, player),
            Command::Later => state.pan_to(from + quarter, player),
            Command::ZoomOut => state.zoom(1, player, screen),
            Command::ZoomIn => state.zoom(-1, player, screen),
            Command::ToCursor => state.is_pinned = false,
            Command::Heartbeats => state.hides_routine = !state.hides_routine,
            Command::Save => {
                let (selector, name, form) = (".drawing", "raft-space-time".to_owned(), PictureFormat::Svg);
                screen.effects.push(save_picture(Picture { selector, name, form }));
            }
            Command::Measure(width, height) => state.size = (width.max(1), height),
            Command::BeginAt(time) => state.pan_to(time, player),
            Command::EndDrag => {}
            Command::Hover(pixel) => state.pointed = pixel.and_then(|pixel| state.message_at(pixel, player)),
            Command::Press(pixel) => state.press(pixel, player, screen),
            Command::SelectNext(forward) => state.point_at(state.next_sent(forward).cloned(), player),
            Command::SelectInNextLane(down) => state.point_at(state.next_lane(down, player).cloned(), player),
            Command::ShowFields => state.show_fields(player, screen),
            Command::Explain => state.explain(state.pointed, player, screen),
        }
    }
}
