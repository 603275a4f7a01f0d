//! SVG charts, graphs and QR codes. Each only repeats information from a table or a link next to it.

use askama::Template;
use cosmwasm_std::Uint256;
use qrcodegen::{QrCode, QrCodeEcc};

const WIDTH: u32 = 600;
/// The part of a chart's width that the time axis takes. The rest shows the last level, however recent it is.
const TIME_AXIS: u64 = WIDTH as u64 * 19 / 20;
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

/// A step chart of an amount over time, with labelled axes.
#[derive(Template)]
#[template(path = "components/step_chart.html")]
pub struct StepChart {
    description: String,
    /// The outline, in a box that is `WIDTH` wide and 100 high.
    pub line: String,
    /// The labels of the top, the middle and the bottom.
    pub amounts: [String; 3],
    first: String,
    last: String,
}

impl askama::filters::HtmlSafe for StepChart {}

impl StepChart {
    /// Draws `(time, level)` pairs, oldest first, up to `now`. Returns `None` if there are none.
    pub fn new(
        description: String,
        levels: &[(u64, Uint256)],
        highest: Uint256,
        now: u64,
        amount_label: impl Fn(Uint256) -> String,
        time_label: impl Fn(u64) -> String,
    ) -> Option<Self> {
        let start = levels.first()?.0;
        let top = round_up(highest);
        let float = |level: Uint256| level.to_string().parse::<f64>().unwrap_or_default();
        let x = |at: u64| at.saturating_sub(start) * TIME_AXIS / now.saturating_sub(start).max(1);
        // A binary search finds the end of each column, so that a long history takes little longer to draw.
        let mut rest = levels;
        let columns = std::iter::from_fn(|| {
            let (first, later) = rest.split_first()?;
            rest.split_off(..1 + later.partition_point(|next| x(next.0) == x(first.0)))
        });
        let steps = columns.filter_map(<[_]>::last).map(|(at, level)| {
            let y = 100.0 * (1.0 - float(*level) / float(top));
            match x(*at) {
                0 => format!("M0 {y:.1}"),
                x => format!("H{x}V{y:.1}"),
            }
        });
        Some(Self {
            description,
            line: format!("{}H{WIDTH}", steps.collect::<String>()),
            amounts: [top, top >> 1, Uint256::zero()].map(amount_label),
            first: time_label(start),
            last: time_label(now),
        })
    }
}

/// Returns the smallest round, even number that is at least `level`, so that half of it is a round label too.
pub fn round_up(level: Uint256) -> Uint256 {
    let digits = level.to_string().len() as u32;
    let unit = Uint256::new(10).saturating_pow(digits - 1);
    let steps = [1, 2, 3, 4, 6, 8, 10].map(|step| unit.saturating_mul(Uint256::new(step)));
    let is_even = |top: &Uint256| (*top % Uint256::new(2)).is_zero();
    let found = steps.into_iter().find(|top| *top >= level && is_even(top));
    found.unwrap_or(Uint256::MAX)
}

/// Draws each run of dark modules as a line that is one module thick.
pub fn qr_path(code: &QrCode) -> String {
    let mut path = String::new();
    for y in 0..code.size() {
        let row: Vec<_> = (0..code.size()).map(|x| code.get_module(x, y)).collect();
        path.push_str(&format!(
            "M{QUIET_ZONE} {}.5",
            y.unsigned_abs() + QUIET_ZONE
        ));
        for run in row.chunk_by(|module, next| module == next) {
            path.push_str(&if run[0] {
                format!("h{}", run.len())
            } else {
                format!("m{} 0", run.len())
            });
        }
    }
    path
}

impl Figure {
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
        let side = code.size().unsigned_abs() + 2 * QUIET_ZONE;
        Some(Self {
            caption,
            class: "qr",
            size: (side, side),
            path: qr_path(&code),
            labels: Vec::new(),
        })
    }
}
