//! Shows every component, for developers. Only a debug build serves this page.

use askama::Template;

use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{
    Avatar, Bar, Chip, EmptyState, Icon, Link, Page, PersonPicker, Progress, ProposalCard,
    Timeline, Tone,
};

#[derive(Template)]
#[template(path = "screens/gallery.html")]
struct Screen<'a> {
    picker: PersonPicker<'a>,
    icons: &'static [Icon],
    chips: Vec<Chip>,
    bar: Bar,
    card: ProposalCard,
    timeline: Timeline,
    empty: EmptyState,
}

const ICONS: &[Icon] = &[
    Icon::Alert,
    Icon::Bell,
    Icon::Calendar,
    Icon::Check,
    Icon::Clock,
    Icon::Comment,
    Icon::Device,
    Icon::Document,
    Icon::Eye,
    Icon::Help,
    Icon::Home,
    Icon::Inbox,
    Icon::Joint,
    Icon::Key,
    Icon::Language,
    Icon::Members,
    Icon::Money,
    Icon::Package,
    Icon::Person,
    Icon::Play,
    Icon::Plus,
    Icon::Rules,
    Icon::Search,
    Icon::Vote,
];

pub(crate) fn show(req: &RequestContext) -> Reply {
    if !cfg!(debug_assertions) {
        return Err(Refusal::missing("no-such-path"));
    }
    let link = |label: &str| Link {
        label: label.to_owned(),
        href: "/components".to_owned(),
    };
    let bar = Bar::new(&[("yes", 13), ("no", 4)], 17).with_mark(2, 3);
    let tones = [Tone::Neutral, Tone::Good, Tone::Warn, Tone::Bad, Tone::Info];
    let steps = [Progress::Done, Progress::Now, Progress::Later];
    let mut page = Page::new(req, "Components".to_owned());
    let people = ["Maya Okafor", "Tom Ruiz"].map(|name| (name.to_owned(), name.to_owned()));
    page.screen(&Screen {
        picker: PersonPicker {
            name: "member",
            people: &people,
            chosen: "Tom Ruiz",
            search_label: req.t("search-members"),
        },
        icons: ICONS,
        chips: tones
            .map(|tone| Chip::new(format!("{tone:?}"), tone).with_icon(Icon::Clock))
            .into(),
        card: ProposalCard {
            avatar: Some(Avatar::group("Riverside Food Co-op")),
            title: link("Replace the walk-in cooler"),
            details: vec!["17 of 30 voted".to_owned(), "2 days left".to_owned()],
            bar: Some(bar.clone()),
            chip: None,
            action: Some("Vote".to_owned()),
        },
        bar,
        timeline: Timeline(
            steps
                .map(|step| (step, format!("{step:?}"), "Fri 12 June".to_owned()))
                .into(),
        ),
        empty: EmptyState {
            icon: Icon::Inbox,
            text: "Nothing needs you right now.".to_owned(),
            action: Some(link("New proposal")),
        },
    });
    page.finish()
}
