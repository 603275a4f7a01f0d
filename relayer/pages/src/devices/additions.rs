//! Shows how far adding a device has come in each group, and prepares the next signature.

use askama::Template;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_services::devices::{self, Addition, Progress};
use folkmoot_words::say;

use super::series::{Series, sign_next};
use crate::error::Refusal;
use crate::paths;
use crate::request::{NEW_PASSKEY_COOKIE, RequestContext};
use crate::ui::{Buttons, Form, Notice, Page};

/// The form with which the new key accepts its seats.
const CONFIRM: &str = "confirm-device";
/// The query parameter with the key whose addition the visitor is finishing.
pub(super) const ADDED: &str = "added";

/// The additions of one key that one other key has approved.
pub(super) struct Run {
    pub(super) key: String,
    pub(super) approved_by: String,
    groups: Vec<(Addition, Progress)>,
}

#[derive(Template)]
#[template(path = "components/device_run.html")]
pub(super) struct RunCard<'a> {
    heading: String,
    /// Each group's name and progress.
    groups: Vec<(String, String)>,
    advice: String,
    next: Option<Series<'a>>,
    cancel: Form<'a>,
}

impl askama::filters::HtmlSafe for RunCard<'_> {}

/// Returns the visitor's runs that aren't complete in every group.
pub(super) async fn unfinished(req: &RequestContext) -> Result<Vec<Run>, Refusal> {
    let mut runs: Vec<Run> = Vec::new();
    for addition in devices::of_caller(req.services()).await? {
        let Some(progress) = addition.progress(req.services()) else {
            continue;
        };
        let same = runs
            .iter_mut()
            .find(|run| run.key == addition.wallet && run.approved_by == addition.approved_by);
        match same {
            Some(run) => run.groups.push((addition, progress)),
            None => runs.push(Run {
                key: addition.wallet.clone(),
                approved_by: addition.approved_by.clone(),
                groups: vec![(addition, progress)],
            }),
        }
    }
    runs.retain(|run| run.count(Progress::Added) < run.groups.len());
    Ok(runs)
}

/// Points out a run that was interrupted.
pub(crate) async fn remind(page: &mut Page<'_>) {
    let req = page.req;
    let runs = Box::pin(unfinished(req)).await.unwrap_or_default();
    if runs
        .iter()
        .any(|run| run.count(Progress::ToApprove) + run.count(Progress::ToConfirm) > 0)
    {
        let link = req.link("device-finish", paths::DEVICES);
        page.notice(Notice::Warning(
            req.t("device-unfinished"),
            Buttons::new([link]),
        ));
    }
}

impl Run {
    pub(super) fn count(&self, step: Progress) -> usize {
        self.groups
            .iter()
            .filter(|(_, progress)| *progress == step)
            .count()
    }

    fn is_own(&self, req: &RequestContext) -> bool {
        req.signed_in() == Some(self.approved_by.as_str())
    }

    fn other_key(&self, req: &RequestContext) -> &str {
        if self.is_own(req) {
            &self.key
        } else {
            &self.approved_by
        }
    }

    fn form<'a>(&self, req: &'a RequestContext, kind: &'static str) -> Form<'a> {
        let mut form = Form::about(req, kind, self.other_key(req));
        form.post_to(match kind {
            CONFIRM => paths::with(paths::DEVICES, &[(ADDED, &self.key)]),
            _ => paths::DEVICES.to_owned(),
        });
        form
    }

    /// Returns the step that this browser can sign. It may have both keys, such as a passkey and a wallet.
    fn next_step(&self, req: &RequestContext) -> Option<(Progress, &'static str)> {
        let has_new_key = !self.is_own(req) || req.cookie(NEW_PASSKEY_COOKIE) == self.key;
        if self.is_own(req) && self.count(Progress::ToApprove) > 0 {
            Some((Progress::ToApprove, "approve-device"))
        } else if has_new_key && self.count(Progress::ToConfirm) > 0 {
            Some((Progress::ToConfirm, CONFIRM))
        } else {
            None
        }
    }

    /// Handles the forms of the run's card.
    pub(super) async fn handle(&self, page: &mut Page<'_>) -> Result<(), Refusal> {
        let req = page.req;
        if self.form(req, "cancel-device").is_sent() {
            let cancelled = devices::cancel(req.services(), self.other_key(req)).await;
            // An offer that is already on the chain must be withdrawn there.
            let next = if self.is_own(req) && self.count(Progress::ToConfirm) > 0 {
                paths::with(paths::DEVICES, &[("remove", &self.key)])
            } else {
                paths::DEVICES.to_owned()
            };
            page.redirect_after(cancelled.map(|()| next));
        }
        let sent = self
            .next_step(req)
            .filter(|(_, kind)| self.form(req, kind).is_sent());
        if let Some((step, _)) = sent {
            self.sign(page, step).await?;
        }
        Ok(())
    }

    pub(super) async fn sign(&self, page: &mut Page<'_>, step: Progress) -> Result<(), Refusal> {
        let req = page.req;
        let (signer, name) = match step {
            Progress::ToApprove => (&self.approved_by, "submit-approve-device"),
            _ => (&self.key, "submit-confirm-device"),
        };
        let signer = req.read_wallet(signer).map_err(Refusal::refused)?;
        let new = req.read_wallet(&self.key).map_err(Refusal::refused)?;
        let mut orders = Vec::new();
        for (addition, progress) in &self.groups {
            if let Some((group, seat)) = addition.seat_in(&req.chain).filter(|_| *progress == step)
            {
                let act = match step {
                    Progress::ToApprove => ExecuteMsg::AddWallet {
                        wallet: new.clone(),
                    },
                    _ => ExecuteMsg::ConfirmWallet { seat: seat.seat },
                };
                orders.push((req.any_group(group.address()).unwrap_or(group), act));
            }
        }
        sign_next(page, &signer, name, orders).await;
        Ok(())
    }

    pub(super) async fn card<'a>(&self, req: &'a RequestContext) -> Result<RunCard<'a>, Refusal> {
        let words = &req.words;
        // The new key can't read the member's name yet, but she has chosen to add it.
        let approver = req.site.visit(&self.approved_by, words).await?;
        let mut heading = req.t("device-adding");
        let mut groups = Vec::new();
        for (addition, progress) in &self.groups {
            if let Some((_, seat)) = addition.seat_in(&approver.model) {
                heading = say!(words, "device-adding-for", name = words.foreign(&seat.name));
            }
            if let Some((group, _)) = addition.seat_in(&req.chain) {
                groups.push((words.foreign(group.name()), req.t(label(*progress))));
            }
        }
        groups.sort();
        let next = self.next_step(req);
        let advice = match next {
            Some((Progress::ToConfirm, _)) => "device-check-name",
            Some(_) => "device-prompts",
            None if self.count(Progress::ToApprove) > 0 => "device-go-to-old",
            None if self.count(Progress::ToConfirm) > 0 => "device-go-to-new",
            None => "device-skipped",
        };
        Ok(RunCard {
            heading,
            groups,
            advice: req.t(advice),
            next: next.map(|(_, kind)| Series {
                form: self.form(req, kind),
                signatures: self.groups.len(),
            }),
            cancel: self.form(req, "cancel-device"),
        })
    }
}

const fn label(progress: Progress) -> &'static str {
    match progress {
        Progress::ToApprove => "device-to-approve",
        Progress::ToConfirm => "device-to-confirm",
        Progress::Added => "device-added",
        Progress::Frozen => "device-frozen",
        Progress::Suspended => "device-suspended",
        Progress::OtherSeat => "device-other-seat",
    }
}
