//! Points, rectangles and arrows in SVG pictures.

use std::fmt::{self, Write};
use std::ops::{Add, Div, Mul, Sub};

use yew::AttrValue;

/// A point, a direction or a size. y grows downwards.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Vector {
    pub(crate) x: f64,
    pub(crate) y: f64,
}

pub(crate) const ORIGIN: Vector = Vector { x: 0.0, y: 0.0 };

/// Lengths below this are treated as rounding errors.
const EPSILON: f64 = 0.001;

pub(crate) const fn vector(x: f64, y: f64) -> Vector {
    Vector { x, y }
}

impl Add for Vector {
    type Output = Vector;

    fn add(self, other: Vector) -> Vector {
        vector(self.x + other.x, self.y + other.y)
    }
}

impl Sub for Vector {
    type Output = Vector;

    fn sub(self, other: Vector) -> Vector {
        vector(self.x - other.x, self.y - other.y)
    }
}

impl Mul<f64> for Vector {
    type Output = Vector;

    fn mul(self, factor: f64) -> Vector {
        vector(self.x * factor, self.y * factor)
    }
}

impl Div<f64> for Vector {
    type Output = Vector;

    fn div(self, divisor: f64) -> Vector {
        vector(self.x / divisor, self.y / divisor)
    }
}

impl Vector {
    /// Interpolates linearly between this point (`part` = 0) and `other` (`part` = 1).
    pub(crate) fn towards(self, other: Vector, part: f64) -> Vector {
        self + (other - self) * part
    }

    pub(crate) fn dot(self, other: Vector) -> f64 {
        self.x * other.x + self.y * other.y
    }

    pub(crate) fn length(self) -> f64 {
        self.dot(self).sqrt()
    }

    pub(crate) fn distance(self, other: Vector) -> f64 {
        (self - other).length()
    }

    /// The unit vector in this direction.
    pub(crate) fn unit(self) -> Vector {
        self / self.length().max(EPSILON)
    }

    /// Rotated clockwise by the angle that has this cosine and sine.
    pub(crate) fn rotated(self, (cos, sin): (f64, f64)) -> Vector {
        vector(self.x * cos - self.y * sin, self.x * sin + self.y * cos)
    }

    /// The unit vector at 90° clockwise from this one.
    pub(crate) fn turned(self) -> Vector {
        Vector { x: -self.y, y: self.x }.unit()
    }

    /// The distance to the line segment between two points.
    pub(crate) fn distance_to_line(self, from: Vector, to: Vector) -> f64 {
        let way = to - from;
        let along = (self - from).dot(way) / way.dot(way).max(EPSILON);
        self.distance(from + way * along.clamp(0.0, 1.0))
    }
}

/// A rectangle whose sides are parallel to the axes.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Rect {
    pub(crate) center: Vector,
    pub(crate) size: Vector,
}

impl Rect {
    pub(crate) const fn new(center: Vector, size: Vector) -> Rect {
        Rect { center, size }
    }

    /// The top left corner.
    pub(crate) fn min(self) -> Vector {
        self.center - self.size / 2.0
    }

    /// The bottom right corner.
    pub(crate) fn max(self) -> Vector {
        self.center + self.size / 2.0
    }

    /// This rectangle, enlarged by `margin` on each side.
    pub(crate) fn inflated(self, margin: f64) -> Rect {
        Rect::new(self.center, self.size + vector(margin, margin) * 2.0)
    }

    /// The smallest rectangle that contains both rectangles.
    pub(crate) fn joined(self, other: Rect) -> Rect {
        let min = vector(self.min().x.min(other.min().x), self.min().y.min(other.min().y));
        let max = vector(self.max().x.max(other.max().x), self.max().y.max(other.max().y));
        Rect::new(min.towards(max, 0.5), max - min)
    }

    pub(crate) fn contains(self, other: Rect) -> bool {
        let (away, slack) = (other.center - self.center, (self.size - other.size) / 2.0);
        away.x.abs() <= slack.x + EPSILON && away.y.abs() <= slack.y + EPSILON
    }

    /// Rectangles that only touch don't overlap.
    pub(crate) fn overlaps(self, other: Rect) -> bool {
        let (away, reach) = (other.center - self.center, (self.size + other.size) / 2.0);
        away.x.abs() + EPSILON < reach.x && away.y.abs() + EPSILON < reach.y
    }

    /// The point in this rectangle that is nearest to `to`.
    pub(crate) fn nearest(self, to: Vector) -> Vector {
        // Avoid `f64::clamp`, because its panic message would add the code for formatting floats to the wasm binary.
        let (min, max) = (self.min(), self.max());
        vector(to.x.min(max.x).max(min.x), to.y.min(max.y).max(min.y))
    }

    /// The distance to a point, or zero if the point is inside the rectangle.
    pub(crate) fn distance(self, to: Vector) -> f64 {
        self.nearest(to).distance(to)
    }

    /// This rectangle, moved the shortest distance that puts it inside `outer`.
    pub(crate) fn moved_into(self, outer: Rect) -> Rect {
        Rect::new(Rect::new(outer.center, outer.size - self.size).nearest(self.center), self.size)
    }
}

/// Left, top, width and height, as in a `viewBox`.
impl fmt::Display for Rect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.min(), self.size)
    }
}

/// Writes both coordinates, as in an SVG path.
impl fmt::Display for Vector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", px(self.x), px(self.y))
    }
}

/// The corners of a polygon or a polyline, for SVG.
pub(crate) fn points(corners: &[Vector]) -> String {
    corners.iter().map(Vector::to_string).collect::<Vec<_>>().join(" ")
}

/// The `transform` attribute that moves a drawing from the origin to `point`.
pub(crate) fn translate(point: Vector) -> String {
    format!("translate({point})")
}

/// The `transform` attribute that scales a drawing by `factor`, which is truncated to three decimals.
pub(crate) fn scale(factor: f64) -> String {
    format!("scale({}e-3)", (factor * 1_000.0) as u32)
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
    // Writing to a `String` cannot fail.
    let _ = match tenths % 10 {
        0 => write!(text, "{sign}{}", tenths / 10),
        rest => write!(text, "{sign}{}.{rest}", tenths / 10),
    };
}

/// Appends an arrow to an SVG path. `head` gives the length of the arrowhead and half its width.
pub(crate) fn draw_arrow(path: &mut String, [from, to]: [Vector; 2], head: Option<(f64, f64)>) {
    // A picture can have thousands of arrows, so write directly into `path` without temporary strings.
    let mut go = |command, at: Vector| {
        path.push(command);
        write_px(path, at.x);
        path.push(' ');
        write_px(path, at.y);
    };
    go('M', from);
    go('L', to);
    if let Some((length, half)) = head {
        let heading = (to - from).unit();
        let (neck, aside) = (to - heading * length, heading.turned());
        go('M', neck - aside * half);
        go('L', to);
        go('L', neck + aside * half);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rectangle_moves_into_another_by_the_shortest_way() {
        let outer = Rect::new(ORIGIN, vector(100.0, 60.0));
        let inner = Rect::new(vector(55.0, 5.0), vector(20.0, 10.0));
        assert!(outer.overlaps(inner) && !outer.contains(inner));
        assert_eq!(inner.moved_into(outer).to_string(), "30 0 20 10");
        assert!(outer.contains(inner.moved_into(outer)));
        assert_eq!([outer.distance(vector(53.0, -34.0)), outer.distance(ORIGIN)], [5.0, 0.0]);
    }

    #[test]
    fn coordinates_have_one_decimal() {
        let texts = [0.0, 1.0, -0.04, -0.06, 12.34, -200.96].map(|value| px(value).to_string());
        assert_eq!(texts, ["0", "1", "0", "-0.1", "12.3", "-201"]);
    }
}
