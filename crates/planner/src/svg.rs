//! A report as a picture, for a design document.

use std::fmt::Write;

use formats::svg;

use crate::report::{PlanReport, ReportTopic};

const MARGIN: usize = 24;
/// The maximum width of a character in common fonts, at 14 pixels.
const CHAR_WIDTH: usize = 8;

/// Writes from top to bottom.
#[derive(Default)]
struct SvgWriter {
    elements: String,
    y: usize,
}

impl SvgWriter {
    fn put(&mut self, x: usize, text: &str, style: &str) {
        let text = svg::escape(text);
        let _ = writeln!(self.elements, r#"<text x="{x}" y="{}" {style}>{text}</text>"#, self.y);
    }

    fn paragraph(&mut self, text: &str, max_chars: usize, height: usize, style: &str) {
        for row in svg::wrap(text, max_chars) {
            self.y += height;
            self.put(MARGIN, &row, style);
        }
    }
}

impl PlanReport {
    /// The whole report as an SVG file.
    #[must_use]
    pub fn svg(&self) -> String {
        let (soft, bold) = (r##"fill="#5b616d""##, r#"font-weight="600""#);
        let (mut writer, mut width) = (SvgWriter { y: 12, ..SvgWriter::default() }, 900);
        writer.paragraph(&self.headline, 70, 30, r#"font-size="20" font-weight="600""#);
        writer.paragraph(&self.cluster, 110, 21, soft);
        for section in &self.sections {
            writer.y += 14;
            writer.paragraph(&section.title, 110, 22, bold);
            for (index, row) in section.rows.iter().enumerate() {
                writer.y += 24;
                let mut x = MARGIN;
                for (column, cell) in row.iter().enumerate() {
                    writer.put(x, cell, if index == 0 { soft } else { "" });
                    x += MARGIN
                        + CHAR_WIDTH
                            * section.rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
                }
                let _ = writeln!(
                    writer.elements,
                    r##"<path d="M{MARGIN} {}H{}" stroke="#e5e2da"/>"##,
                    writer.y + 7,
                    x - MARGIN
                );
                width = width.max(x);
            }
            writer.y += if section.rows.is_empty() { 0 } else { 6 };
            writer.paragraph(&section.text, 110, 21, "");
            if section.topic == ReportTopic::Settings {
                writer.paragraph(&format!("Your settings: {}", self.own_settings()), 110, 21, "");
            }
        }
        writer.y += 14;
        writer.paragraph(&self.method, 110, 21, soft);
        let height = writer.y + MARGIN;
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
             font-family=\"system-ui, sans-serif\" font-size=\"14\" fill=\"#171b24\">\n\
             <rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n{}</svg>\n",
            writer.elements
        )
    }
}
