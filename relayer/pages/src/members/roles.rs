//! The screen with a group's roles, their holders and vacancies.

use askama::Template;
use folkmoot_api::charter::Filling;
use folkmoot_api::msg::{NominationView, RoleView};
use folkmoot_journal::Group;
use folkmoot_presets::officers::BOARD;
use folkmoot_rules::SeatId;
use folkmoot_services::deciding::offices;
use folkmoot_services::turns;
use folkmoot_words::say;

use super::terms;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::rules::built_in_roles;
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
    warning: Option<String>,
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
    let group = req.group()?;
    let mut page = Page::named(req, "roles");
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
    let req = page.req;
    let words = &page.req.words;
    let roles = &group.state.about.roles;
    let mut open: Vec<_> = roles.iter().filter(|role| role.vacancies > 0).collect();
    open.sort_by_key(|view| &view.role.commitment);
    let columns = ["commitment", "role", "vacancies", "next"];
    page.export("vacancies", columns, open, |view| {
        let next = view.next.map(|seat| req.seat_link(group, seat));
        [
            words.foreign(&view.role.commitment).into(),
            words.foreign(&view.role.name).into(),
            Text::of(view.vacancies),
            next.unwrap_or_default(),
        ]
    });
    let holders = roles.iter().flat_map(|view| {
        let holders = view.holders.iter();
        holders.map(move |holder| (&view.role.name, holder))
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
        let words = &req.words;
        let role = &view.role;
        let holders = view.holders.iter().map(|holder| {
            let seat = holder.seat.to_string();
            let recall = req.offer(group, "release", &[("role", &role.name), ("seat", &seat)]);
            Person {
                detail: terms::describe(req, holder),
                chip: terms::chip(req, view, holder),
                action: recall.map(|form| req.link("roles-recall", form.href)),
                ..Person::new(req, group, holder.seat, None)
            }
        });
        let apprentices = (view.apprentices.iter())
            .map(|seat| Person::new(req, group, *seat, Some("col-apprentice")));
        let next = turns::successor(group, view, req.now())
            .map(|seat| Person::new(req, group, seat, Some("col-next")));
        let nominees =
            (view.nominations.iter()).map(|nomination| nominee(req, group, &role.name, nomination));
        let left = view
            .allowance
            .as_ref()
            .map(|allowance| words.money(&allowance.left));
        let notes = [
            Some(words.preset_label(&role.commitment)).filter(|text| !text.is_empty()),
            left.map(|amount| say!(words, "roles-left", amount = amount)),
            turns::waits_for_members(group, view, req.now()).then(|| req.t("turn-waits")),
            (view.vacancies > 0 && view.next.is_some()).then(|| req.t("turn-moves-on")),
            group
                .special_rules()
                .holds_over(&role.name)
                .then(|| req.t("after-term-stays")),
        ];
        Self {
            name: words.preset_label(&role.name),
            vacancies: vacancies(req, group, view),
            warning: warning(req, group, &role.name),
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

fn vacancies(req: &RequestContext, group: &Group, view: &RoleView) -> Option<Chip> {
    if group.is_reserved(&view.role.name, req.now()) {
        return Some(Chip::new(req.t("roles-reserved"), Tone::Info));
    }
    let label = say!(req.words, "roles-vacancies", count = view.vacancies);
    (view.vacancies > 0).then(|| Chip::new(label, Tone::Warn))
}

/// Says why a role lacks the powers that members would expect of it.
fn warning(req: &RequestContext, group: &Group, name: &str) -> Option<String> {
    if let Some(office) = group.offices().iter().find(|view| view.office == name) {
        return offices::inability(&req.words, office);
    }
    let meant = built_in_roles::meant_by(name).filter(|meant| *meant != name && *meant != BOARD)?;
    Some(say!(
        req.words,
        "roles-not-built-in",
        role = req.words.quoted_name(meant)
    ))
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

fn nominee(req: &RequestContext, group: &Group, role: &str, nomination: &NominationView) -> Person {
    let words = &req.words;
    let name = |seat| req.person(group, seat).1.label;
    let kind = if req.now() < nomination.until {
        "object-nomination"
    } else {
        "acclaim"
    };
    let action = req.action_link(
        group,
        kind,
        &[("role", role), ("seat", &nomination.seat.to_string())],
    );
    let objection = nomination.objection.as_ref().map(|objection| {
        Text::quote(&objection.reason).noted(say!(
            words,
            "roles-objection",
            name = name(objection.seat)
        ))
    });
    let time = req.instant(nomination.until).text;
    Person {
        detail: say!(
            words,
            "roles-nominated-by",
            name = name(nomination.by),
            time = time
        ),
        action: Some(action).filter(|link| objection.is_none() && !link.text.is_empty()),
        objection,
        ..Person::new(req, group, nomination.seat, Some("roles-nominated"))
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
            Filling::Acclamation { .. } => req.action_link(group, "nominate", &named),
            Filling::Rotation if is_next => req.action_link(group, "start-turn", &named),
            Filling::Decision | Filling::Rotation => Text::default(),
        }),
        is_next.then(|| req.action_link(group, "pass-turn", &named)),
        group
            .is_reserved(&view.role.name, req.now())
            .then(|| req.link("roles-confirm", paths::below(group.address(), "officers"))),
        req.page_link(group, "board")
            .filter(|_| group.special_rules().is_office(&view.role.name)),
        (holds_it && view.allowance.is_some())
            .then(|| req.action_link(group, "spend-allowance", &named)),
        req.offer(group, "apprentice", &named)
            .filter(|_| view.role.apprentice),
        req.offer(group, "role", &named)
            .map(|form| req.link("roles-change", form.href)),
        holds_it.then(|| req.action_link(group, "resign", &named)),
    ];
    let links = terms::offers(req, group, view)
        .into_iter()
        .chain(links.into_iter().flatten());
    links.filter(|link| !link.text.is_empty()).collect()
}
