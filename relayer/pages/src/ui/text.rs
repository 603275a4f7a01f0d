//! Inline text for paragraphs, list items and table cells, and the standard ways to display groups, seats and amounts.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_api::msg::Cast;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{BallotOptions, SeatId, Status, visible};
use folkmoot_services::group_names;
use folkmoot_services::groups::state;
use folkmoot_words::{Language, Words, say, spreadsheet_time};

use super::components::{Avatar, Link, Tone};
use crate::paths;
use crate::request::RequestContext;

/// Text with an optional link and note. It is always escaped.
#[derive(Debug, Clone, Default, Template)]
#[template(path = "text.html")]
pub(crate) struct Text {
    pub(crate) text: String,
    /// The link target, or empty for plain text.
    pub(crate) href: String,
    /// A CSS class.
    pub(crate) class: &'static str,
    /// A secondary line in small print.
    pub(crate) note: String,
    /// A machine-readable value that replaces the text in exports.
    pub(crate) value: Option<String>,
    /// Extra CSV cells that a spreadsheet can sum or sort, each with the suffix of its column's name.
    pub(crate) exports: Vec<(&'static str, String)>,
}

impl askama::filters::HtmlSafe for Text {}

/// A description list of labels and values.
#[derive(Default, Template)]
#[template(path = "components/facts.html")]
pub(crate) struct Facts(pub(crate) Vec<(String, Text)>);

/// A row of links that look like buttons.
#[derive(Default, Template)]
#[template(path = "components/buttons.html")]
pub(crate) struct Buttons(Vec<Text>);

impl askama::filters::HtmlSafe for Facts {}
impl askama::filters::HtmlSafe for Buttons {}

impl Buttons {
    /// Skips links without text.
    pub(crate) fn new(links: impl IntoIterator<Item = Text>) -> Self {
        let links = links.into_iter().filter(|link| !link.text.is_empty());
        Self(links.collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl From<String> for Text {
    fn from(text: String) -> Self {
        Self {
            text,
            ..Self::default()
        }
    }
}

impl Text {
    pub(crate) fn of(figure: impl ToString) -> Self {
        figure.to_string().into()
    }

    pub(crate) fn link(text: String, href: String) -> Self {
        Self {
            href,
            ..text.into()
        }
    }

    /// Shows a URI that a member supplied. Only HTTP and HTTPS URIs become links.
    pub(crate) fn uri(uri: &str) -> Self {
        let is_of_the_web = uri.starts_with("https://") || uri.starts_with("http://");
        Self::link(
            visible(uri, false),
            if is_of_the_web {
                uri.to_owned()
            } else {
                String::new()
            },
        )
    }

    /// Shows an address or a hash.
    pub(crate) fn code(code: impl ToString) -> Self {
        Self::from(visible(&code.to_string(), false)).styled("code")
    }

    /// Shows a member's text, set apart from the site's own.
    pub(crate) fn quote(text: &str) -> Self {
        Self::from(visible(text, true)).styled("quote")
    }

    pub(crate) fn styled(self, class: &'static str) -> Self {
        Self { class, ..self }
    }

    pub(crate) fn noted(self, note: String) -> Self {
        Self { note, ..self }
    }

    pub(crate) fn exported(mut self, suffix: &'static str, value: impl ToString) -> Self {
        self.exports.push((suffix, value.to_string()));
        self
    }

    pub(crate) fn valued(self, value: String) -> Self {
        Self {
            value: Some(value),
            ..self
        }
    }
}

impl From<Text> for Link {
    fn from(text: Text) -> Self {
        Self {
            label: text.text,
            href: text.href,
        }
    }
}

impl RequestContext {
    /// Returns a message that takes no arguments. Templates call this.
    pub(crate) fn t(&self, key: &str) -> String {
        say!(self.words, key)
    }

    pub(crate) fn nav_link(&self, key: &str, href: impl Into<String>) -> Link {
        Link {
            label: self.t(key),
            href: href.into(),
        }
    }

    pub(crate) fn say(&self, key: &str) -> Text {
        say!(self.words, key).into()
    }

    pub(crate) fn link(&self, key: &str, href: impl Into<String>) -> Text {
        Text::link(say!(self.words, key), href.into())
    }

    /// Labels each value with the message `col-{name}`, and skips the empty ones.
    pub(crate) fn facts(&self, facts: impl IntoIterator<Item = (&'static str, Text)>) -> Facts {
        let facts = facts.into_iter().filter(|(_, fact)| !fact.text.is_empty());
        Facts(
            facts
                .map(|(name, fact)| (self.words.term("col", name), fact))
                .collect::<Vec<_>>(),
        )
    }

    /// Names the time zone in which times are shown.
    pub(crate) fn zone_note(&self) -> String {
        let zone = self.words.zone.iana_name().unwrap_or("UTC");
        say!(self.words, "times-in-zone", zone = zone.replace('_', " "))
    }

    /// Names the block that a page shows.
    pub(crate) fn as_of(&self) -> String {
        say!(
            self.words,
            "as-of",
            chain = self.site.settings.chain_id,
            height = self.model.now.height.0,
            at = self.words.full_moment(self.now())
        )
    }

    /// Shows a time, with its distance from now as a note.
    pub(crate) fn when(&self, at: u64) -> Text {
        self.instant(at).noted(self.words.distance(at, self.now()))
    }

    pub(crate) fn instant(&self, at: u64) -> Text {
        timestamp(self.words.moment(at, self.now()), at)
    }

    /// Shows a month such as `2026-11` by its name.
    pub(crate) fn month(&self, month: &str) -> Text {
        let named = month.split_once('-').and_then(|(year, number)| {
            let number: u32 = number.parse().ok()?;
            let name = say!(self.words, "format-month", number = number);
            Some(format!("{name} {year}"))
        });
        Text::of(month).shown_as(named.unwrap_or_else(|| month.to_owned()))
    }

    /// Like [`Self::instant`], with the year and the zone, for a page that may be printed.
    pub(crate) fn full_instant(&self, at: u64) -> Text {
        timestamp(self.words.full_moment(at), at)
    }

    /// Formats a time and its distance from now for use in a sentence.
    pub(crate) fn until(&self, at: u64) -> String {
        format!(
            "{} ({})",
            self.words.full_moment(at),
            self.words.distance(at, self.now())
        )
    }

    /// Shows an amount without its denomination, for tables that have a separate column for that.
    pub(crate) fn amount(&self, Coin { amount, denom }: &Coin) -> Text {
        let plain = Words {
            language: Language::English,
            ..self.words.clone()
        };
        Text::from(self.words.amount(*amount, denom))
            .valued(plain.amount(*amount, denom))
            .exported("minor_units", amount)
            .styled("figure")
    }

    pub(crate) fn transaction(&self, height: u64, tx: impl ToString) -> Text {
        Text::from(say!(self.words, "block", height = height))
            .noted(tx.to_string())
            .valued(tx.to_string())
    }

    /// Names any group of the site, and links to it if the visitor may read it. Exports keep the plain name of a
    /// readable group, and the address of any other.
    pub(crate) fn group_link(&self, address: &str) -> Text {
        let Some(group) = self.chain.group(address) else {
            return Text::code(address);
        };
        let label = self.group_label(group);
        match self.model.group(address) {
            Some(_) => {
                Text::link(label, paths::group(address)).valued(self.words.foreign(group.name()))
            }
            None => Text::from(label).valued(address.to_owned()),
        }
    }

    /// Returns a group's name, with details only if another group's name could be mistaken for it.
    pub(crate) fn group_label(&self, group: &Group) -> String {
        group_names::label(&self.chain, &self.words, group)
    }

    /// Counts a group's members, or its partners if it has no others.
    pub(crate) fn size_of(&self, group: &Group) -> String {
        if group.is_federation() {
            return say!(
                self.words,
                "count-coops",
                count = group.state.about.group.core_seats
            );
        }
        let seats = &group.state.seats;
        let count = match group.remote() {
            Some(_) => group.state.about.group.core_seats as usize,
            None => self.member_count(group),
        };
        let key = if seats.held_by_groups().count() == count {
            "count-groups"
        } else {
            "count-members"
        };
        say!(self.words, key, count = count)
    }

    pub(crate) fn group_avatar(&self, group: &Group) -> Avatar {
        Avatar::group(group.name()).with_logo(self.site.logos.id(group))
    }

    /// Returns a member's name, with their number only if another member's name could be mistaken for it.
    pub(crate) fn member_name(&self, group: &Group, seat: SeatId) -> String {
        folkmoot_services::books::member_name(&self.words, group, seat)
    }

    /// Like [`Self::member_name`], with the present delegate of a federation's co-op.
    pub(crate) fn name_with_delegate(&self, group: &Group, seat: SeatId) -> String {
        folkmoot_services::delegates::label_at(self.services(), group, seat, self.now())
    }

    pub(crate) fn seat_link(&self, group: &Group, seat: SeatId) -> Text {
        // A person on another site has no page here.
        if group.remote().is_some() && group.state.seats.get(seat).is_none() {
            return self.member_name(group, seat).into();
        }
        let name = group
            .state
            .seats
            .get(seat)
            .map(|seat| self.words.foreign(&seat.name))
            .unwrap_or_default();
        Text::link(
            format!("{name} ({seat})"),
            paths::seat(group.address(), seat),
        )
    }

    /// Shows a member's name alone. Exports keep the number of their seat.
    pub(crate) fn member_cell(&self, group: &Group, seat: SeatId) -> Text {
        let link = self.seat_link(group, seat);
        Text::link(self.member_name(group, seat), link.href).valued(link.text)
    }

    /// Returns a member's avatar, and their name as a link to their page.
    pub(crate) fn person(&self, group: &Group, seat: SeatId) -> (Avatar, Link) {
        if group.remote().is_some() && group.state.seats.get(seat).is_none() {
            let label = self.member_name(group, seat);
            let href = paths::group(group.address());
            return (self.group_avatar(group), Link { label, href });
        }
        let name = group.state.seats.get(seat).map_or("", |seat| &seat.name);
        let (label, href) = (self.words.foreign(name), paths::seat(group.address(), seat));
        (Avatar::person(name), Link { label, href })
    }

    /// Shows an address, with the name of its owner if the group or the site knows it.
    pub(crate) fn address_link(&self, group: &Group, address: &str) -> Text {
        let named = match group.state.seats.last_of(address) {
            _ if self.model.group(address).is_some() => Text {
                value: None,
                ..self.group_link(address)
            },
            _ if self.chain.group(address).is_some() => self.group_link(address),
            Some(seat) => self.seat_link(group, seat.seat),
            None if group
                .state
                .about
                .charter
                .charter
                .group_accounts
                .iter()
                .any(|own| own == address) =>
            {
                self.say("its-relayer")
            }
            None if (self.site.host.as_ref()).is_some_and(|host| host.is_operator(address)) => {
                self.say("site-operator")
            }
            None => return Text::code(address),
        };
        named.noted(address.to_owned())
    }

    pub(crate) fn proposal_link(&self, group: &Group, proposal: &Proposal) -> Text {
        let view = &proposal.view;
        Text::link(
            format!(
                "#{} {}",
                view.proposal,
                self.proposal_title(group, proposal)
            ),
            paths::proposal(group.address(), view.proposal),
        )
    }

    /// Describes a vote, without the details of how a group's vote was delivered.
    pub(crate) fn vote_label(&self, cast: &Cast, options: BallotOptions) -> String {
        match cast {
            Cast::Upstream { ballot, .. } => self.words.upstream_ballot(ballot),
            _ => self.words.cast(cast, options),
        }
    }
}

impl Text {
    /// Shows a decision's state, and exports the contract's status.
    pub(crate) fn state(label: String, tone: Tone, status: Status) -> Self {
        Self::from(label)
            .valued(status.to_string())
            .styled(tone.class())
    }
}

impl From<state::Tone> for Tone {
    fn from(tone: state::Tone) -> Self {
        match tone {
            state::Tone::Good => Self::Good,
            state::Tone::Bad => Self::Bad,
            state::Tone::Waiting => Self::Warn,
            state::Tone::Upcoming => Self::Info,
            state::Tone::Neutral => Self::Neutral,
        }
    }
}

fn timestamp(shown: String, at: u64) -> Text {
    Text::from(shown)
        .valued(rfc3339(at))
        .exported("utc", spreadsheet_time(at))
}

/// Formats a Unix timestamp in seconds as RFC 3339.
pub(crate) fn rfc3339(at: u64) -> String {
    jiff::Timestamp::from_second(at.cast_signed())
        .map(|at| at.to_string())
        .unwrap_or_default()
}
