//! The current and former members as one visitor may see them.

use folkmoot_api::msg::{LinkState, SeatView};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::member_names;
use folkmoot_services::members::{self, require_reader};
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::members::{Entry, MemberList};
use folkmoot_words::say;

use super::entry_card;
use super::seats::standing;
use crate::paths;
use crate::query::Query;
use crate::request::RequestContext;
use crate::ui::{Avatar, Chip, Link, Page, ProposalCard, Text, Tone};

/// Only the group's own members see those without seats.
pub(super) struct People<'a> {
    req: &'a RequestContext,
    group: &'a Group,
    pub(super) list: Option<MemberList<'a>>,
    may_invite: bool,
}

impl<'a> People<'a> {
    pub(super) fn new(req: &'a RequestContext, group: &'a Group) -> Self {
        let cx = req.services();
        Self {
            req,
            group,
            list: require_reader(cx, group).ok(),
            may_invite: cx.may(group, Operation::ProposeInvitations),
        }
    }

    /// Returns the number of current members, and their accounts.
    pub(super) fn current(&self) -> (usize, Box<dyn Iterator<Item = SeatId> + '_>) {
        let seats = &self.group.state.seats;
        match &self.list {
            Some(list) => (list.counts().members, Box::new(list.numbers())),
            None => (
                seats.held_count(),
                Box::new(seats.held().map(|seat| seat.seat)),
            ),
        }
    }

    /// Whether the list can have been changed.
    pub(super) fn has_log(&self) -> bool {
        let list = self.list.as_ref();
        list.is_some_and(|list| !self.group.batches().is_empty() || members::log(list).len() > 0)
    }

    pub(super) fn former(&self) -> Vec<SeatId> {
        if let Some(list) = &self.list {
            return list.former_numbers();
        }
        let mut former: Vec<_> = self
            .group
            .state
            .seats
            .ended_since(0)
            .map(|seat| seat.seat)
            .collect();
        former.sort_unstable();
        former
    }

    pub(super) fn search(&self, sought: &Query) -> Vec<SeatId> {
        match &self.list {
            Some(list) => list.search_numbers(sought).collect(),
            None => member_names::search(self.group, sought)
                .map(|seat| seat.seat)
                .collect(),
        }
    }

    fn entry(&self, number: SeatId) -> Option<Entry<'_>> {
        self.list.as_ref()?.get(number)
    }

    pub(super) fn left_at(&self, number: SeatId) -> Option<u64> {
        match self.group.state.seats.get(number) {
            Some(seat) => left_at(seat, self.list.as_ref()),
            None => self.entry(number)?.left_at,
        }
    }

    pub(super) fn cards(&self, numbers: &[SeatId]) -> Vec<ProposalCard> {
        numbers
            .iter()
            .filter_map(|number| self.card(*number))
            .collect()
    }

    fn card(&self, number: SeatId) -> Option<ProposalCard> {
        let list = self.list.as_ref();
        let mut card = match self.group.state.seats.get(number) {
            Some(seat) => card(self.req, self.group, seat, list),
            None => self.card_without_seat(list?, &self.entry(number)?),
        };
        let address = members::namesakes_address(self.req.services(), self.group, number);
        card.details.extend(address);
        Some(card)
    }

    fn card_without_seat(&self, list: &MemberList<'_>, entry: &Entry<'_>) -> ProposalCard {
        let req = self.req;
        let mut card = entry_card::card(req, self.group, list, entry);
        if entry.open_place(self.group, req.now()).is_some() {
            card.chip = Some(Chip::new(req.t("people-can-sign-in"), Tone::Neutral));
        } else if self.may_invite && entry.is_member() {
            card.action = Some(req.t(if entry.email.is_empty() {
                "people-print-invitation"
            } else {
                "people-invite"
            }));
        }
        card
    }

    fn name(&self, number: SeatId) -> Text {
        match self
            .list
            .as_ref()
            .filter(|_| self.group.state.seats.get(number).is_none())
        {
            Some(list) => list.label(&self.req.words, number).into(),
            None => self.req.seat_link(self.group, number),
        }
    }

    /// A member without a seat has no votes on the site.
    fn row(&self, number: SeatId) -> Option<[Text; 5]> {
        let req = self.req;
        let Some(seat) = self.group.state.seats.get(number) else {
            let entry = self.entry(number)?;
            let standing = req.words.term("standing", entry.standing.as_str());
            return Some([
                self.name(number),
                standing.into(),
                Text::of(0),
                req.instant(entry.since),
                Text::default(),
            ]);
        };
        Some([
            self.name(number),
            standing(req, self.group, seat),
            Text::of(seat.weight),
            req.instant(seat.since),
            Text::code(seat.holder.keys().join(" ")),
        ])
    }

    pub(super) fn export(&self, page: &mut Page<'_>) {
        let columns = ["member", "standing", "weight", "since", "wallet"];
        let (_, current) = self.current();
        page.export("seats", columns, current, |number| {
            self.row(number).unwrap_or_default()
        });
        let former = self
            .former()
            .into_iter()
            .filter_map(|number| Some((number, self.left_at(number)?)));
        page.export("former", ["member", "until"], former, |(number, at)| {
            [self.name(number), self.req.instant(at)]
        });
    }
}

/// The list can end a membership before its seat is removed.
fn left_at(seat: &SeatView, list: Option<&MemberList<'_>>) -> Option<u64> {
    let entry = list.and_then(|list| list.get(seat.seat));
    let own = entry.filter(|entry| entry.account == seat.seat);
    own.map_or(seat.left_at, |entry| entry.left_at)
}

fn card(
    req: &RequestContext,
    group: &Group,
    seat: &SeatView,
    list: Option<&MemberList<'_>>,
) -> ProposalCard {
    let (words, about, label) = (
        &req.words,
        &group.state.about,
        req.name_with_delegate(group, seat.seat),
    );
    let roles = about
        .roles
        .iter()
        .filter(|role| role.holders.iter().any(|holder| holder.seat == seat.seat));
    let mut roles: Vec<_> = roles
        .map(|role| words.preset_label(&role.role.name))
        .collect();
    roles.extend(
        about
            .representatives
            .contains(&seat.seat)
            .then(|| req.t("has-representation")),
    );
    let details = [
        Some(match left_at(seat, list) {
            Some(at) => say!(words, "member-left", day = words.day(at, req.now())),
            None => entry_card::seat_joined(req, list, seat),
        }),
        (!seat.standing.is_core()).then(|| words.term("standing", seat.standing.as_str())),
        (seat.weight > 1).then(|| say!(words, "count-votes", count = seat.weight)),
    ];
    ProposalCard {
        avatar: Some(if seat.holder.is_group() {
            Avatar::group(&seat.name)
        } else {
            Avatar::person(&seat.name)
        }),
        title: Link {
            label,
            href: paths::seat(group.address(), seat.seat),
        },
        details: details.into_iter().flatten().collect(),
        bar: None,
        chip: match seat.link {
            Some(LinkState::Offered) if seat.left_at.is_none() => {
                Some(Chip::new(req.t("invited"), Tone::Warn))
            }
            _ => (!roles.is_empty()).then(|| Chip::new(roles.join(", "), Tone::Info)),
        },
        action: None,
    }
}
