//! The treasurer's forms for corrections, and the corrections that wait for a second member.

use askama::Template;
use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::Error;
use folkmoot_services::books::accounts::{
    self, AccountChange, Corrected, CorrectionAnswer, CorrectionChoices, Directory, Fund,
    NewCorrection, WaitingCorrection,
};

use super::fields;
use crate::books::forms::{DISCARD_REASON, check_discard_reason};
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Form, Page};

/// Returns to the page, which then says what became of a correction.
pub(super) fn finish(page: &mut Page<'_>, result: Result<Corrected, Error>, done: &str) {
    let req = page.req;
    let outcome = result.map(|corrected| {
        if corrected.is_waiting {
            "waiting"
        } else {
            done
        }
    });
    page.redirect_after(outcome.map(|outcome| format!("{}?saved={outcome}", req.uri.path())));
}

pub(super) fn report_outcome(page: &mut Page<'_>) {
    let req = page.req;
    let key = match req.query_param("saved") {
        _ if !req.form_value("form").is_empty() => return,
        "yes" => "dues-saved",
        "corrected" => "correction-saved",
        "waiting" => "correction-waits",
        "no" => "correction-discarded",
        _ => return,
    };
    page.success(req.t(key));
}

/// Folded forms, each with its heading.
#[derive(Default, Template)]
#[template(path = "screens/correction_forms.html")]
pub(super) struct Folds<'a> {
    pub(super) forms: Vec<(String, Form<'a>)>,
    /// The ID of a form that starts out open, because a task asks for it.
    pub(super) unfolded: Option<&'static str>,
}

impl askama::filters::HtmlSafe for Folds<'_> {}

impl Folds<'_> {
    pub(super) fn is_in_use(&self) -> bool {
        self.unfolded.is_some() || self.forms.iter().any(|(_, form)| form.is_in_use())
    }
}

/// Collects a page's forms, and the correction from the one that was sent.
pub(super) struct Corrections<'a> {
    req: &'a RequestContext,
    choices: CorrectionChoices,
    folds: Folds<'a>,
    sent: Option<NewCorrection>,
}

impl<'a> Corrections<'a> {
    /// Returns `None` unless the visitor keeps the books.
    pub(super) async fn new(
        req: &'a RequestContext,
        group: &Group,
        account: Option<SeatId>,
    ) -> Result<Option<Self>, Refusal> {
        match accounts::correction_choices(req.services(), group, account).await {
            Ok(choices) => Ok(Some(Self {
                req,
                choices,
                folds: Folds::default(),
                sent: None,
            })),
            Err(error) if error.status >= 500 || req.posted.contains_key("correction-reason") => {
                Err(error.into())
            }
            Err(_) => Ok(None),
        }
    }

    pub(super) fn add(
        &mut self,
        id: &'static str,
        read: impl FnOnce(&mut Form<'a>) -> Option<AccountChange>,
    ) {
        let mut form = Form::new(self.req, id);
        let change = read(&mut form);
        let reason = form.line("correction-reason", MAX_TITLE);
        let version = form
            .hidden_field("version", self.choices.version)
            .parse()
            .ok();
        if let Some((change, reason)) = form.submitted(change.zip(reason)) {
            self.sent = Some(NewCorrection {
                change,
                reason,
                version,
            });
        }
        self.folds
            .forms
            .push((self.req.words.term("submit", id), form));
    }

    pub(super) fn add_charge(&mut self, id: &'static str, account: Option<SeatId>, denom: &str) {
        let periods = std::mem::take(&mut self.choices.periods);
        if periods.is_empty() {
            return;
        }
        self.add(id, |form| {
            form.preset("dues-period", &periods[0].0);
            let options = periods
                .into_iter()
                .map(|(day, label)| (day.clone(), day, label));
            let first_day = form.choice("dues-period", options);
            let amount = fields::amount(form, "charge-amount", denom);
            Some(AccountChange::Charge {
                account,
                first_day: first_day?,
                amount: amount?,
            })
        });
    }

    pub(super) fn add_list(&mut self, id: &'static str, group: &Group, fund: Fund, denom: &str) {
        let directory = Directory::new(self.req.services(), group);
        self.add(id, |form| {
            fields::parts(form, &directory, fund, denom).map(AccountChange::Add)
        });
    }

    pub(super) async fn handle(self, page: &mut Page<'a>, group: &Group) -> Folds<'a> {
        for (_, form) in &self.folds.forms {
            page.check(form);
        }
        if let Some(new) = self.sent {
            let result = accounts::correct(self.req.services(), group, new).await;
            finish(page, result, "corrected");
        }
        self.folds
    }
}

/// Returns the waiting corrections with their buttons, and handles the one that was pressed.
pub(super) async fn waiting<'a>(
    page: &mut Page<'a>,
    group: &Group,
) -> Result<Vec<(WaitingCorrection, Form<'a>)>, Refusal> {
    let req = page.req;
    let cx = req.services();
    if let Err(refusal) = check_discard_reason(req, req.form_value(DISCARD_REASON).trim()) {
        page.refusal(&refusal);
    } else if let Ok(id) = req.form_value("correction").parse::<u32>() {
        let reason = Form::about(req, "confirm-correction", id).text(DISCARD_REASON);
        let confirm = req.form_value("form").starts_with("confirm-correction")
            && req.form_value("button") != "discard-correction";
        let result = Box::pin(accounts::answer_correction(
            cx,
            group,
            CorrectionAnswer {
                id,
                confirm,
                reason,
            },
        ))
        .await;
        finish(page, result, if confirm { "corrected" } else { "no" });
    }
    let mut all = Vec::new();
    for correction in accounts::waiting_corrections(cx, group).await? {
        let kind = if correction.may_confirm {
            "confirm-correction"
        } else {
            "discard-correction"
        };
        let mut form = Form::about(req, kind, correction.id);
        form.hidden_field("correction", correction.id);
        if correction.may_confirm {
            form.optional(|form| form.line(DISCARD_REASON, MAX_TITLE));
            form.button("discard-correction");
        }
        all.push((correction, form));
    }
    Ok(all)
}
