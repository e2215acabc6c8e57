//! Points and arrows in SVG pictures.

use std::fmt::{self, Write};

use yew::AttrValue;

/// A point on the stage. The origin is in the center, and y grows downwards.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Vector {
    pub(crate) x: f64,
    pub(crate) y: f64,
}

pub(crate) const ORIGIN: Vector = Vector { x: 0.0, y: 0.0 };

impl Vector {
    pub(crate) fn plus(self, other: Vector, times: f64) -> Vector {
        Vector { x: self.x + times * other.x, y: self.y + times * other.y }
    }

    pub(crate) fn minus(self, other: Vector) -> Vector {
        self.plus(other, -1.0)
    }

    /// The point after this part of the way to another one.
    pub(crate) fn towards(self, other: Vector, part: f64) -> Vector {
        self.plus(other.minus(self), part)
    }

    pub(crate) fn dot(self, other: Vector) -> f64 {
        self.x * other.x + self.y * other.y
    }

    pub(crate) fn distance(self, other: Vector) -> f64 {
        let way = self.minus(other);
        way.dot(way).sqrt()
    }

    /// The unit vector in this direction.
    pub(crate) fn unit(self) -> Vector {
        let length = self.dot(self).sqrt().max(0.001);
        Vector { x: self.x / length, y: self.y / length }
    }

    /// The direction, turned to the right.
    pub(crate) fn turned(self) -> Vector {
        Vector { x: -self.y, y: self.x }.unit()
    }

    /// The distance to the line between two points.
    pub(crate) fn distance_to_line(self, from: Vector, to: Vector) -> f64 {
        let way = to.minus(from);
        let along = self.minus(from).dot(way) / way.dot(way).max(0.001);
        self.distance(from.plus(way, along.clamp(0.0, 1.0)))
    }
}

/// Both coordinates, as in a path.
impl fmt::Display for Vector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", px(self.x), px(self.y))
    }
}

/// A number with one decimal, for SVG.
pub(crate) fn px(value: f64) -> AttrValue {
    let mut text = String::new();
    write_px(&mut text, value);
    text.into()
}

fn write_px(text: &mut String, value: f64) {
    let tenths = (value * 10.0).round() as i64;
    let sign = if tenths < 0 { "-" } else { "" };
    let tenths = tenths.unsigned_abs();
    // Writing to a text always works.
    let _ = match tenths % 10 {
        0 => write!(text, "{sign}{}", tenths / 10),
        rest => write!(text, "{sign}{}.{rest}", tenths / 10),
    };
}

/// Adds an arrow to a path, with a head of this length and half this width.
pub(crate) fn draw_arrow(path: &mut String, [from, to]: [Vector; 2], head: Option<(f64, f64)>) {
    // There are thousands of them, so nothing is copied.
    let mut go = |command, at: Vector| {
        path.push(command);
        write_px(path, at.x);
        path.push(' ');
        write_px(path, at.y);
    };
    go('M', from);
    go('L', to);
    if let Some((length, half)) = head {
        let heading = to.minus(from).unit();
        let (neck, aside) = (to.plus(heading, -length), heading.turned());
        go('M', neck.plus(aside, -half));
        go('L', to);
        go('L', neck.plus(aside, half));
    }
}

#[cfg(test)]
mod tests {
    use super::px;

    #[test]
    fn coordinates_have_one_decimal() {
        let texts = [0.0, 1.0, -0.04, -0.06, 12.34, -200.96].map(|value| px(value).to_string());
        assert_eq!(texts, ["0", "1", "0", "-0.1", "12.3", "-201"]);
    }
}
