//! Draws the message diagram. The diagram is split into pieces so that a page can break between them. The styles are in
//! `www/styles/tools/figure-messages.css`.

use raft::Term;
use sim::{Endpoint, Status};

use super::{Content, Diagram, Ending, Roles, Row};
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::ui::point::{Rect, Vector, draw_arrow, px, vector};
use crate::ui::spoken;

/// The width of the diagram in pixels, excluding the captions beside it.
const WIDTH: f64 = 500.0;
const ROW: f64 = 24.0;
const HEAD: f64 = 32.0;
/// The distance from the top of a row to its arrow. The label is above the arrow.
const ARROW_Y: f64 = 18.5;
const LABEL_HEIGHT: f64 = 13.0;
const NOTE_HEIGHT: f64 = 18.0;
/// The maximum number of rows in one piece of the diagram. This many rows fit on a slide together with the title, the server names and the
/// legend.
const MAX_ROWS: usize = 13;

impl Diagram {
    /// Splits the diagram into pieces that fit on a slide, and draws each piece as a `<figure>`. Each piece belongs to one step. `caption`
    /// is called for each piece. Its arguments are the index of that step among the chosen steps, and whether this is the step's first
    /// piece.
    pub(in super::super) fn draw(&self, caption: &dyn Fn(usize, bool) -> Html) -> Html {
        let mut pieces = Vec::new();
        for (step, stretch) in self.stretches.iter().enumerate() {
            let count = stretch.rows.len().div_ceil(MAX_ROWS).max(1);
            let mut roles = &stretch.roles;
            for piece in 0..count {
                let [from, to] = [piece, piece + 1].map(|piece| piece * stretch.rows.len() / count);
                let rows = &stretch.rows[from..to];
                let next = self.stretches.get(step + 1).filter(|_| piece + 1 == count);
                let after = rows.last().map_or(roles, |row| &row.roles);
                let lines = self.piece(roles, rows, next.map_or(after, |next| &next.roles));
                let rule = (piece == 0).then(|| html! { <i class="step-rule" /> });
                pieces.push(html! { <figure>{ rule }{ lines }{ caption(step, piece == 0) }</figure> });
                roles = after;
            }
        }
        pieces.into_iter().collect()
    }

    /// Draws one piece of the diagram as three SVGs. The first has the server names, and is only visible at the top of a page. The second
    /// has the rows. The third extends the lifelines downward, in case the caption is taller than the rows.
    fn piece(&self, before: &Roles, rows: &[Row], after: &Roles) -> Html {
        let height = rows.len() as f64 * ROW;
        let told: Vec<String> = rows.iter().map(in_words).collect();
        let label = if told.is_empty() { tr!("No messages.") } else { told.join(language::gap()) };
        let view = |height: f64| format!("0 0 {} {}", px(WIDTH), px(height));
        html! {
            <div class="sequence" role="img" aria-label={spoken(&label)}>
                <svg class="names" viewBox={view(HEAD)} width={px(WIDTH)} height={px(HEAD)}>{ self.names(before) }</svg>
                if !rows.is_empty() {
                    <svg viewBox={view(height)} width={px(WIDTH)} height={px(height)}>
                        { self.lines(before, rows, height) }
                        { for rows.iter().enumerate().map(|(index, row)| self.row(row, index as f64 * ROW)) }
                    </svg>
                }
                <svg class="rest" viewBox={view(ROW)} preserveAspectRatio="none" width={px(WIDTH)}>{ self.lines(after, &[], ROW) }</svg>
            </div>
        }
    }

    /// The x coordinate of an endpoint's lifeline. All clients share the leftmost lifeline.
    fn x(&self, end: Endpoint) -> f64 {
        let clients = usize::from(self.has_clients);
        let line = match end {
            Endpoint::Client(_) => 0,
            Endpoint::Server(server) => clients + usize::from(server.number()) - 1,
        };
        (line as f64 + 0.5) * WIDTH / (clients + self.servers) as f64
    }

    fn x_of_server(&self, index: usize) -> f64 {
        self.x(Endpoint::Server(ServerId::new(index as u8 + 1)))
    }

    fn names(&self, roles: &Roles) -> Html {
        let name = |x: f64, name: String, state: Option<String>| {
            html! { <><text class="name" x={px(x)} y="12">{ name }</text><text x={px(x)} y="26">{ state }</text></> }
        };
        let server = |(index, (status, term)): (usize, &(Status, Term))| {
            let star = if *status == Status::Leader { "★ " } else { "" };
            let state = if *status == Status::Crashed { tr!("crashed") } else { tr!("term {term}") };
            name(self.x_of_server(index), format!("{star}S{}", index + 1), Some(state))
        };
        html! {
            <>
                if self.has_clients {
                    { name(self.x(Endpoint::Client(World::VISITOR)), tr!("client"), None) }
                }
                { for roles.iter().enumerate().map(server) }
            </>
        }
    }

    /// Draws the lifelines. If a row has a note about a server, that server's lifeline changes its style in the middle of the row, where
    /// the note is.
    fn lines(&self, before: &Roles, rows: &[Row], height: f64) -> Html {
        let line = |server: usize| {
            let mut parts = vec![(0.0, before.get(server))];
            for (index, row) in rows.iter().enumerate() {
                if row.roles.get(server) != parts[parts.len() - 1].1 {
                    let is_own = row.content == Content::Note(ServerId::new(server as u8 + 1));
                    parts
                        .push(((index as f64 + if is_own { 0.5 } else { 0.0 }) * ROW, row.roles.get(server)));
                }
            }
            let bottoms = parts.iter().skip(1).map(|(top, _)| *top).chain([height]);
            let x = self.x_of_server(server);
            let parts = parts.iter().zip(bottoms);
            parts.filter_map(|((top, role), bottom)| Some(life(x, *top..bottom, *(*role)?))).collect::<Html>()
        };
        html! {
            <>
                if self.has_clients {
                    { bar(classes!("of-client"), self.x(Endpoint::Client(World::VISITOR)), 1.0, 0.0..height) }
                }
                { for (0..self.servers).map(line) }
            </>
        }
    }

    fn row(&self, row: &Row, top: f64) -> Html {
        let middle = top + ROW / 2.0;
        match &row.content {
            Content::Banner => label(
                "banner",
                &row.words,
                Rect::new(vector(WIDTH / 2.0, middle), vector(WIDTH, NOTE_HEIGHT)),
            ),
            Content::Note(server) => {
                let center = vector(self.x(Endpoint::Server(*server)), middle);
                label("note", &row.words, around(&row.words, center, NOTE_HEIGHT, 6.0))
            }
            Content::Message { from, to, ending } => {
                let start = vector(self.x(*from), top + ARROW_Y);
                let ends: Vec<f64> = to.iter().map(|to| self.x(*to)).collect();
                let left = ends.iter().copied().fold(start.x, f64::min);
                let right = ends.iter().copied().fold(start.x, f64::max);
                let center = vector(left.midpoint(right), top + 1.0 + LABEL_HEIGHT / 2.0);
                html! {
                    <>
                        { label("sent", &row.words, around(&row.words, center, LABEL_HEIGHT, 1.0)) }
                        { arrows(start, &ends, *ending) }
                    </>
                }
            }
        }
    }

    /// Draws the legend, which lists only the symbols that appear in the diagram.
    pub(in super::super) fn key(&self) -> Html {
        let rows = || self.stretches.iter().flat_map(|stretch| &stretch.rows);
        let roles = || {
            let all = self.stretches.iter().map(|stretch| &stretch.roles).chain(rows().map(|row| &row.roles));
            all.flat_map(|roles| roles.iter())
        };
        let terms = || roles().map(|(_, term)| term);
        let item = |width: u32, sample: Html, words: &str| {
            html! { <li><svg class="sequence" width={width.to_string()} height="14">{ sample }</svg>{ words }</li> }
        };
        let role = |status: Status| {
            let role = roles().find(|(other, _)| *other == status)?;
            Some(item(10, life(5.0, 0.0..14.0, *role), translated(status.name())))
        };
        let has = |wanted: Ending| {
            rows().any(|row| matches!(row.content, Content::Message { ending, .. } if ending == wanted))
        };
        let endings = [(Ending::Lost, tr!("is lost")), (Ending::OnItsWay, tr!("on its way"))];
        let endings = endings.iter().filter(|(ending, _)| has(*ending));
        html! {
            <ul class="legend">
                { for [Status::Leader, Status::Candidate, Status::Follower].into_iter().filter_map(role) }
                { for endings.map(|(ending, words)| item(36, arrows(vector(3.0, 7.0), &[45.0], *ending), words)) }
                <li>{ translated("Time runs downward.") }</li>
                if terms().min() != terms().max() {
                    <li>{ translated("Each term has a color.") }</li>
                }
                if self.omits_heartbeats {
                    <li>{ translated("Heartbeats that change nothing are left out.") }</li>
                }
            </ul>
        }
    }
}

/// Draws a segment of a server's lifeline in the color of the server's term. Draws nothing for a crashed server.
fn life(x: f64, part: std::ops::Range<f64>, (status, term): (Status, Term)) -> Html {
    let bar = |x: f64, width: f64| bar(classes!("of-server", term_class(term)), x, width, part.clone());
    match status {
        Status::Leader => bar(x, 8.0),
        Status::Candidate => html! { <>{ bar(x - 2.5, 2.0) }{ bar(x + 2.5, 2.0) }</> },
        Status::Follower => bar(x, 2.0),
        Status::Crashed => Html::default(),
    }
}

fn bar(class: Classes, x: f64, width: f64, part: std::ops::Range<f64>) -> Html {
    html! { <rect {class} x={px(x - width / 2.0)} y={px(part.start)} width={px(width)} height={px(part.end - part.start)} /> }
}

/// The box for a label in a 12-pixel font, placed as close to `center` as the edges of the diagram allow.
fn around(words: &str, center: Vector, height: f64, padding: f64) -> Rect {
    let letters = language::width(words) + words.matches(['←', '★', '✕']).count();
    let width = (5.9 * letters as f64 + 2.0 * padding).min(WIDTH);
    Rect::new(vector(center.x.max(width / 2.0).min(WIDTH - width / 2.0), center.y), vector(width, height))
}

fn label(class: &'static str, words: &str, area: Rect) -> Html {
    html! {
        <g {class}>
            <rect x={px(area.min().x)} y={px(area.min().y)} width={px(area.size.x)} height={px(area.size.y)} rx="3" />
            <text x={px(area.center.x)} y={px(area.center.y + 4.0)}>{ words }</text>
        </g>
    }
}

/// Draws arrows from a dot at `start` to the lifelines at `ends`. If the message doesn't arrive, its arrows stop visibly short of the
/// lifelines.
fn arrows(start: Vector, ends: &[f64], ending: Ending) -> Html {
    const HEAD_SIZE: (f64, f64) = (7.0, 3.5);
    const ARM: f64 = 3.5;
    let (class, short) = match ending {
        Ending::Arrives => ("arrives", 4.5),
        Ending::Lost => ("lost", 14.0),
        Ending::OnItsWay => ("on-its-way", 12.0),
    };
    let mut tips = String::new();
    let (mut left, mut right) = (start.x, start.x);
    for end in ends {
        let direction = vector((end - start.x).signum(), 0.0);
        let tip = vector(*end, start.y) - direction * short;
        if ending == Ending::Lost {
            for arm in [vector(ARM, ARM), vector(ARM, -ARM)] {
                draw_arrow(&mut tips, [tip - arm, tip + arm], None);
            }
        } else {
            draw_arrow(&mut tips, [tip - direction * HEAD_SIZE.0, tip], Some(HEAD_SIZE));
        }
        left = left.min(tip.x);
        right = right.max(tip.x);
    }
    html! {
        <g class={classes!("message", class)}>
            <path class="shaft" d={format!("M{}H{}", vector(left, start.y), px(right))} />
            <path d={tips} />
            <circle cx={px(start.x)} cy={px(start.y)} r="2.5" />
        </g>
    }
}

/// Describes a row in words, for screen readers.
pub(super) fn in_words(row: &Row) -> String {
    let words = &row.words;
    match &row.content {
        Content::Banner => tr!("{}.", words),
        Content::Note(server) => tr!("{}.", tr!("{}: {}", server, words)),
        Content::Message { from, to, ending } => {
            let receivers: Vec<String> = to.iter().map(|to| text::endpoint(*to)).collect();
            let way = format!("{} → {}", text::endpoint(*from), language::list(&receivers));
            match ending {
                Ending::Arrives => tr!("{}.", tr!("{}: {}", way, words)),
                Ending::Lost => tr!("{way}: {words}. It is lost."),
                Ending::OnItsWay => tr!("{way}: {words}. It is on its way."),
            }
        }
    }
}
