//! The page on which a member prepares for losing their device. A newcomer without a synced passkey arrives here.

use askama::Template;
use folkmoot_api::msg::{ExecuteMsg, KeysView, PendingChange, RecoveryPlan, SeatView};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use crate::request::{Reply, RequestContext};
use crate::ui::{Form, Page};
use crate::{paths, signing};

/// The fields for choosing guardians. The contract allows more, through the command line.
const GUARDIAN_FIELDS: [&str; 3] = ["guardian-1", "guardian-2", "guardian-3"];

#[derive(Template)]
#[template(path = "screens/backup.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    path: String,
    is_newcomer: bool,
    /// Labels the printed code.
    sheet_title: String,
    /// Whether the member has a code, and guardians. Each says from when.
    code_status: Option<String>,
    guardians_status: Option<String>,
    guardians: Form<'a>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let (own, mut page) = (req.member_of(group)?, Page::named(req, "backup"));
    let (current, plan, from) = plans(group, own.seat);
    let mut form = Form::new(req, "name-guardians");
    let guardians = read_guardians(&mut form, group, own, &plan.guardians);
    let mut changed = plan.clone();
    let change = if req.form_value("form") == "save-code" {
        changed.code = req.read_wallet(req.form_value("code")).ok();
        changed
            .code
            .is_some()
            .then(|| (changed, "act-save-code", Vec::new()))
    } else {
        changed.guardians = guardians;
        form.submitted(Some((changed, "submit-name-guardians", form.summary())))
    };
    if let Some(((plan, name, summary), wallet)) = change.zip(req.wallet.as_ref()) {
        let act = ExecuteMsg::SetRecoveryPlan { plan };
        page.attempt(signing::order(req, group, wallet, act, name.to_owned(), summary).await);
    }
    let is_newcomer = !req.query_param("joined").is_empty();
    if is_newcomer {
        page.success(say!(
            words,
            "joined-group",
            group = words.foreign(group.name())
        ));
    }
    if matches!(req.wallet, Some(Wallet::Passkey(_))) {
        signing::warn_if_unsynced(&mut page, signing::BackupButton::Hidden).await;
    }
    page.warn_if_frozen(group);
    page.check(&form);
    let status = |is_in_force: bool| {
        if is_in_force {
            req.t("backup-in-force")
        } else {
            say!(words, "backup-from", at = words.moment(from, req.now()))
        }
    };
    page.screen(&Screen {
        req,
        path: paths::group(group.address()),
        is_newcomer,
        sheet_title: say!(
            words,
            "recovery-sheet",
            name = words.foreign(&own.name),
            group = words.foreign(group.name())
        ),
        code_status: plan
            .code
            .is_some()
            .then(|| status(plan.code == current.code)),
        guardians_status: (!plan.guardians.is_empty())
            .then(|| status(plan.guardians == current.guardians)),
        guardians: form,
    });
    page.finish()
}

/// Returns the plan in force, the latest plan, and the time from which that one applies.
pub(super) fn plans(group: &Group, seat: SeatId) -> (RecoveryPlan, RecoveryPlan, u64) {
    let keys = group.state.seats.keys(seat);
    let current = keys.map(KeysView::usable_plan).unwrap_or_default();
    let mut pending = keys.iter().flat_map(|keys| &keys.pending);
    let announced = pending.find_map(|change| match change {
        PendingChange::Plan { plan, from } => Some((plan.clone(), *from)),
        _ => None,
    });
    let (latest, from) = announced.unwrap_or((current.clone(), 0));
    (current, latest, from)
}

fn read_guardians(
    form: &mut Form<'_>,
    group: &Group,
    own: &SeatView,
    saved: &[SeatId],
) -> Vec<SeatId> {
    let (req, mut chosen) = (form.req, Vec::new());
    for (place, name) in GUARDIAN_FIELDS.into_iter().enumerate() {
        form.preset(
            name,
            saved
                .get(place)
                .map(ToString::to_string)
                .unwrap_or_default(),
        );
        let others = |seat: &SeatView| seat.seat != own.seat && req.can_serve(group, seat);
        match form.optional(|form| form.seat_in(name, group, others)) {
            Some(seat) if chosen.contains(&seat) => form.add_error(name, req.t("fault-guardians")),
            seat => chosen.extend(seat),
        }
    }
    if chosen.len() == 1 {
        form.add_error(GUARDIAN_FIELDS[1], req.t("fault-guardians"));
    }
    chosen
}
