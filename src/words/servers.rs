//! Styles server names in a sentence like the servers in the picture, so that readers can find them there easily.

use raft::{ServerId, Term};
use sim::{Status, World};
use yew::prelude::*;

use crate::ui::with_spoken_forms;

/// The CSS class for a term's color. Colors repeat, but the term's number is always shown too.
pub(crate) fn term_class(term: Term) -> &'static str {
    const CLASSES: [&str; 9] = ["t8", "t1", "t2", "t3", "t4", "t5", "t6", "t7", "t0"];
    if term == Term::ZERO { CLASSES[8] } else { CLASSES[(term.0 % 8) as usize] }
}

/// The current term and status of each server, which determine how the server is drawn.
#[derive(Clone, PartialEq, Default)]
pub(crate) struct Looks(Vec<(ServerId, Term, Status)>);

impl Looks {
    pub(crate) fn of(world: &World) -> Looks {
        Looks(world.hosts().iter().map(|host| (host.id(), host.term(), host.status())).collect())
    }

    /// Renders a text with each server name styled like that server.
    pub(crate) fn text(&self, text: &str) -> Html {
        let (mut pieces, mut done, mut start) = (Vec::new(), 0, 0);
        let ends =
            text.char_indices().chain([(text.len(), ' ')]).filter(|(_, next)| !next.is_ascii_alphanumeric());
        for (end, next) in ends {
            let number = text[start..end].strip_prefix('S').and_then(|number| number.parse().ok());
            if let Some((id, term, status)) = self.0.iter().find(|(id, ..)| Some(id.number()) == number) {
                let class = classes!("server-name", term_class(*term), status.name());
                pieces.extend([
                    with_spoken_forms(&text[done..start]),
                    html! { <span {class}>{ id.to_string() }</span> },
                ]);
                done = end;
            }
            start = end + next.len_utf8();
        }
        pieces.into_iter().chain([with_spoken_forms(&text[done..])]).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn eight_terms_in_a_row_have_different_colors() {
        let classes: Vec<_> = [0, 1, 2, 7, 8, 9, 16].map(Term).map(term_class).into();
        assert_eq!(classes, ["t0", "t1", "t2", "t7", "t8", "t1", "t8"]);
    }

    #[test]
    fn only_the_names_of_existing_servers_look_like_servers() {
        let looks = Looks(vec![(ServerId::new(1), Term(2), Status::Leader)]);
        let pieces = crate::features::tests::texts(looks.text("S1's log: S12, OS1, S2 和S1。"));
        assert_eq!(pieces.iter().filter(|piece| *piece == "S1").count(), 2, "{pieces:?}");
    }
}
