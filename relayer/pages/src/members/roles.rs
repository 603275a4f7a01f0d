//! The screen with a group's roles, their holders and vacancies.

use askama::Template;
use folkmoot_api::charter::Filling;
use folkmoot_api::msg::{NominationView, RoleView};
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::turns;
use folkmoot_words::say;

use crate::elections::setup::can_elect;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::{Avatar, Chip, EmptyState, Icon, Link, Page, Text, Tone};

#[derive(Template)]
#[template(path = "screens/roles.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    add: Link,
    roles: Vec<Role>,
    empty: EmptyState,
}

struct Role {
    name: String,
    vacancies: Option<Chip>,
    duties: Text,
    /// The time that the role takes, and the allowance that is left.
    notes: Vec<String>,
    people: Vec<Person>,
    actions: Vec<Text>,
    rules: Vec<String>,
}

/// A holder, an apprentice, a nominee or the next in turn.
struct Person {
    avatar: Avatar,
    name: Link,
    chip: Option<Chip>,
    detail: String,
    objection: Option<Text>,
    action: Option<Text>,
}

pub(crate) fn show(req: &RequestContext) -> Reply {
    let (group, mut page) = (req.group()?, Page::named(req, "roles"));
    page.warn_if_frozen(group);
    export(&mut page, group);
    let roles = group.state.about.roles.iter();
    page.screen(&Screen {
        req,
        add: req.nav_link("roles-add", paths::below(group.address(), "propose/role")),
        roles: roles.map(|view| Role::new(req, group, view)).collect(),
        empty: EmptyState {
            icon: Icon::Members,
            text: req.t("roles-none"),
            action: None,
        },
    });
    page.finish()
}

fn export(page: &mut Page<'_>, group: &Group) {
    let (req, words, roles) = (page.req, &page.req.words, &group.state.about.roles);
    let mut open: Vec<_> = roles.iter().filter(|role| role.vacancies > 0).collect();
    open.sort_by_key(|one| &one.role.commitment);
    let columns = ["commitment", "role", "vacancies", "next"];
    page.export("vacancies", columns, open, |one| {
        let next = one.next.map(|seat| req.seat_link(group, seat));
        [
            words.foreign(&one.role.commitment).into(),
            words.foreign(&one.role.name).into(),
            Text::of(one.vacancies),
            next.unwrap_or_default(),
        ]
    });
    let holders = roles.iter().flat_map(|one| {
        let holders = one.holders.iter();
        holders.map(move |holder| (&one.role.name, holder))
    });
    let columns = ["role", "member", "since", "until"];
    page.export("holders", columns, holders, |(role, holder)| {
        [
            words.foreign(role).into(),
            req.seat_link(group, holder.seat),
            req.instant(holder.since),
            holder.until.map(|at| req.when(at)).unwrap_or_default(),
        ]
    });
}

impl Role {
    fn new(req: &RequestContext, group: &Group, view: &RoleView) -> Self {
        let (words, role) = (&req.words, &view.role);
        let holders = view.holders.iter().map(|holder| {
            let (key, at) =
                (holder.until).map_or(("roles-since", holder.since), |at| ("roles-until", at));
            Person {
                detail: say!(words, key, day = words.day(at, req.now())),
                action: req.offer(
                    group,
                    "release",
                    &[("role", &role.name), ("seat", &holder.seat.to_string())],
                ),
                ..Person::new(req, group, holder.seat, None)
            }
        });
        let apprentices = (view.apprentices.iter())
            .map(|seat| Person::new(req, group, *seat, Some("col-apprentice")));
        let next = turns::successor(group, view, req.now())
            .map(|seat| Person::new(req, group, seat, Some("col-next")));
        let nominees = (view.nominations.iter()).map(|one| nominee(req, group, &role.name, one));
        let left = view.allowance.as_ref().map(|it| words.money(&it.left));
        let notes = [
            Some(words.preset_label(&role.commitment)).filter(|text| !text.is_empty()),
            left.map(|amount| say!(words, "roles-left", amount = amount)),
            turns::waits_for_members(group, view, req.now()).then(|| req.t("turn-waits")),
        ];
        Self {
            name: words.preset_label(&role.name),
            vacancies: (view.vacancies > 0).then(|| {
                Chip::new(
                    say!(words, "roles-vacancies", count = view.vacancies),
                    Tone::Warn,
                )
            }),
            duties: Text::quote(&words.preset_text(&role.duties)),
            notes: notes.into_iter().flatten().collect(),
            people: holders
                .chain(apprentices)
                .chain(nominees)
                .chain(next)
                .collect(),
            actions: actions(req, group, view),
            rules: words.role(role),
        }
    }
}

impl Person {
    fn new(req: &RequestContext, group: &Group, seat: SeatId, chip: Option<&str>) -> Self {
        let (avatar, name) = req.person(group, seat);
        Self {
            avatar,
            name,
            chip: chip.map(|key| Chip::new(req.t(key), Tone::Info)),
            detail: String::new(),
            objection: None,
            action: None,
        }
    }
}

fn nominee(req: &RequestContext, group: &Group, role: &str, one: &NominationView) -> Person {
    let (words, name) = (&req.words, |seat| req.person(group, seat).1.label);
    let kind = match req.now() < one.until {
        true => "object-nomination",
        false => "acclaim",
    };
    let action = req.action_link(
        group,
        kind,
        &[("role", role), ("seat", &one.seat.to_string())],
    );
    let objection = one.objection.as_ref().map(|it| {
        Text::quote(&it.reason).noted(say!(words, "roles-objection", name = name(it.seat)))
    });
    let time = req.instant(one.until).text;
    Person {
        detail: say!(
            words,
            "roles-nominated-by",
            name = name(one.by),
            time = time
        ),
        action: Some(action).filter(|link| objection.is_none() && !link.text.is_empty()),
        objection,
        ..Person::new(req, group, one.seat, Some("roles-nominated"))
    }
}

fn actions(req: &RequestContext, group: &Group, view: &RoleView) -> Vec<Text> {
    let named = [("role", view.role.name.as_str())];
    let holds_it = req
        .seat_in(group)
        .is_some_and(|own| view.holders.iter().any(|holder| holder.seat == own.seat));
    let successor = turns::successor(group, view, req.now());
    let is_next = req
        .seat_in(group)
        .is_some_and(|own| Some(own.seat) == successor);
    let links = [
        (view.vacancies > 0).then(|| match view.role.filling {
            Filling::Decision => req.propose_link(group, "appoint", &named),
            Filling::Acclamation { .. } => req.action_link(group, "nominate", &named),
            Filling::Rotation if turns::waits_for_members(group, view, req.now()) => {
                Text::default()
            }
            Filling::Rotation if is_next => req.action_link(group, "start-turn", &named),
            Filling::Rotation => req.action_link(group, "rotate", &named),
        }),
        is_next.then(|| req.action_link(group, "pass-turn", &named)),
        (matches!(view.role.filling, Filling::Decision | Filling::Rotation) && can_elect(group))
            .then(|| req.propose_link(group, "election", &named)),
        (holds_it && view.allowance.is_some())
            .then(|| req.action_link(group, "spend-allowance", &named)),
        req.offer(group, "apprentice", &named)
            .filter(|_| view.role.apprentice),
        req.offer(group, "role", &named)
            .map(|form| req.link("roles-change", form.href)),
        holds_it.then(|| req.action_link(group, "resign", &named)),
    ];
    let links = links.into_iter().flatten();
    links.filter(|link| !link.text.is_empty()).collect()
}
