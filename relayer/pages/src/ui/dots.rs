//! One dot for each voter, for a vote that is small enough to take in at a glance.

use askama::Template;

/// Screen readers skip the dots, so give the figures in words too.
#[derive(Debug, Clone, Template)]
#[template(path = "components/dots.html")]
pub(crate) struct Dots {
    dots: Vec<Dot>,
}

impl askama::filters::HtmlSafe for Dots {}

#[derive(Debug, Clone)]
struct Dot {
    class: &'static str,
    /// Only the reader's own dot has a label.
    label: Option<String>,
}

impl Dots {
    /// More voters than this get a bar.
    pub(crate) const MAX: u128 = 30;
    /// The CSS class of a voter who hasn't voted.
    pub(crate) const WAITING: &str = "waiting";

    /// Takes each choice's CSS class (`yes`, `no` or `abstain`) and its count. Returns `None` if there are too many voters.
    pub(crate) fn new(counts: &[(&'static str, u128)], voters: u128) -> Option<Self> {
        if voters > Self::MAX {
            return None;
        }
        let cast = counts
            .iter()
            .flat_map(|(class, count)| (0..*count).map(move |_| *class));
        let classes = cast.chain(std::iter::repeat(Self::WAITING));
        let dots = classes.zip(0..voters);
        Some(Self {
            dots: dots.map(|(class, _)| Dot { class, label: None }).collect(),
        })
    }

    /// Labels the last dot of a class as the reader's.
    pub(crate) fn label(&mut self, class: &str, label: String) {
        if let Some(dot) = self.dots.iter_mut().rfind(|dot| dot.class == class) {
            dot.label = Some(label);
        }
    }
}
