//! SVG charts, graphs and QR codes. Each only repeats information from a table or a link next to it.

use askama::Template;
use qrcodegen::{QrCode, QrCodeEcc};

const WIDTH: u32 = 600;
const CHART_HEIGHT: u32 = 160;
/// The height of a row in a graph.
const ROW_HEIGHT: u32 = 30;
/// Names in a graph are cut to this many characters.
const MAX_NAME_CHARS: usize = 22;
/// The quiet zone that the QR standard requires, in modules.
const QUIET_ZONE: u32 = 4;

#[derive(Template)]
#[template(path = "figure.html")]
pub(crate) struct Figure {
    caption: String,
    class: &'static str,
    size: (u32, u32),
    path: String,
    labels: Vec<Label>,
}

impl askama::filters::HtmlSafe for Figure {}

struct Label {
    at: (u32, u32),
    anchor: &'static str,
    text: String,
}

impl Figure {
    /// Draws a step chart of `(time, level)` pairs, up to `now`.
    pub(crate) fn steps(caption: String, levels: &[(u64, f64)], now: u64) -> Self {
        let start = levels.first().map_or(now, |(at, _)| *at);
        let highest = levels.iter().map(|(_, level)| *level).fold(1.0, f64::max);
        // Reserve a tenth of the width for the last level, so that it is visible however recent it is.
        let x = |at: u64| {
            at.saturating_sub(start) * u64::from(WIDTH * 9 / 10) / now.saturating_sub(start).max(1)
        };
        let columns = levels
            .chunk_by(|one, next| x(one.0) == x(next.0))
            .filter_map(<[_]>::last);
        let steps: String = columns
            .map(|(at, level)| {
                format!(
                    "H{}V{:.0}",
                    x(*at),
                    f64::from(CHART_HEIGHT) * (1.0 - 0.95 * level / highest)
                )
            })
            .collect();
        let path = format!("M0 {CHART_HEIGHT}{steps}H{WIDTH}V{CHART_HEIGHT}Z");
        Self {
            caption,
            class: "chart",
            size: (WIDTH, CHART_HEIGHT),
            path,
            labels: Vec::new(),
        }
    }

    /// Draws arrows from names on the left to names on the right. Arrows with the same target must be adjacent.
    pub(crate) fn arrows(caption: String, arrows: &[(String, String)]) -> Self {
        let label = |x, y: u32, anchor, name: &str| Label {
            at: (x, y + 5),
            anchor,
            text: name.chars().take(MAX_NAME_CHARS).collect(),
        };
        let (mut path, mut labels, mut top) = (String::new(), Vec::new(), 0);
        for together in arrows.chunk_by(|one, next| one.1 == next.1) {
            let target = top + ROW_HEIGHT * together.len() as u32 / 2;
            labels.push(label(390, target, "start", &together[0].1));
            for (from, _) in together {
                let y = top + ROW_HEIGHT / 2;
                labels.push(label(210, y, "end", from));
                path.push_str(&format!(
                    "M220 {y}C300 {y} 300 {target} 380 {target}m-8 -5l8 5l-8 5"
                ));
                top += ROW_HEIGHT;
            }
        }
        Self {
            caption,
            class: "graph",
            size: (WIDTH, top),
            path,
            labels,
        }
    }

    /// Returns `None` if the text is too long for a QR code.
    pub(crate) fn qr_code(caption: String, text: &str) -> Option<Self> {
        let code = QrCode::encode_text(text, QrCodeEcc::Medium).ok()?;
        let all = (0..code.size()).flat_map(|y| (0..code.size()).map(move |x| (x, y)));
        let dark = all.filter(|(x, y)| code.get_module(*x, *y));
        let path = dark
            .map(|(x, y)| {
                format!(
                    "M{} {}h1v1h-1z",
                    x.unsigned_abs() + QUIET_ZONE,
                    y.unsigned_abs() + QUIET_ZONE
                )
            })
            .collect();
        let side = code.size().unsigned_abs() + 2 * QUIET_ZONE;
        Some(Self {
            caption,
            class: "qr",
            size: (side, side),
            path,
            labels: Vec::new(),
        })
    }
}
