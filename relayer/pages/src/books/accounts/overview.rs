//! The dues of a group with books: what the visitor owes, who is behind, and the treasurer's forms.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_api::msg::Standing;
use folkmoot_journal::Group;
use folkmoot_services::books::accounts::{DuesAccounts, Fund, WaitingCorrection};
use folkmoot_services::books::{self, DuesRate, DuesTerms, NewDues};
use folkmoot_services::permissions::Operation;
use folkmoot_services::register::members::MemberList;
use folkmoot_words::say;

use super::card::AccountCard;
use super::corrections::{self, Corrections, Folds};
use super::{fields, lists};
use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Bar, Buttons, Form, Page, Table, Text};

const SET_DUES: &str = "set-dues";

#[derive(Template)]
#[template(path = "screens/standing_dues.html")]
pub(crate) struct StandingDues<'a> {
    req: &'a RequestContext,
    terms: Option<DuesTerms>,
    own: Vec<AccountCard<'a>>,
    waiting: Vec<(WaitingCorrection, Form<'a>)>,
    arrears: Option<Arrears>,
    /// Sets the first dues. Later changes are among the `folds`.
    form: Option<Form<'a>>,
    folds: Folds<'a>,
    links: Vec<Text>,
}

impl askama::filters::HtmlSafe for StandingDues<'_> {}

struct Arrears {
    summary: String,
    bar: Bar,
    /// Set while the figures may lack payments that the treasurer has yet to credit.
    to_review: Option<Text>,
    members: Table,
    voting_rights: Buttons,
}

impl<'a> StandingDues<'a> {
    pub(crate) async fn new(
        page: &mut Page<'a>,
        group: &Group,
        denom: &str,
    ) -> Result<Self, Refusal> {
        let req = page.req;
        let cx = req.services();
        let terms = books::own_dues(cx, group).await?.terms;
        let (form, new) = form(req, group, denom, terms.as_ref());
        let may_set = page
            .permitted(&form, books::require_statement(cx, group))
            .is_some();
        if may_set {
            page.check(&form);
            if let Some(new) = new {
                let result = books::set_dues(cx, group, new).await;
                corrections::finish(page, result, "yes");
            }
        }
        corrections::report_outcome(page);
        let mut folds = Folds::default();
        if terms.is_some()
            && let Some(mut corrections) = Corrections::new(req, group, None).await?
        {
            corrections.add_charge("change-all-charges", None, denom);
            corrections.add_list("opening-arrears", group, Fund::Dues, denom);
            folds = corrections.handle(page, group).await;
        }
        let mut form = may_set.then_some(form);
        if let Some(form) = form.take_if(|_| terms.is_some()) {
            // A meeting's decision links here with the new amount.
            if !req.query_param("dues-amount").is_empty() {
                folds.unfolded = Some(SET_DUES);
            }
            folds.forms.insert(0, (req.t("dues-change"), form));
        }
        let is_officer = cx.may(group, Operation::ReadArrears);
        let mut arrears = None;
        if is_officer && terms.is_some() {
            let accounts = DuesAccounts::of_all(cx, group).await?;
            arrears = Some(Arrears::new(page, group, &accounts, denom));
        }
        Ok(Self {
            req,
            own: AccountCard::own(req, group).await?,
            waiting: corrections::waiting(page, group).await?,
            arrears,
            terms,
            form,
            folds,
            links: links(req, group, is_officer, may_set),
        })
    }

    /// Adds the form that checks the payments against another amount or period to the rare choices.
    pub(crate) fn add_comparison(&mut self, filter: Form<'a>) {
        if self.req.query.contains_key("amount") {
            self.folds.unfolded = Some("filter");
        }
        self.folds.forms.push((self.req.t("dues-compare"), filter));
    }
}

fn links(req: &RequestContext, group: &Group, is_officer: bool, may_set: bool) -> Vec<Text> {
    let counts = MemberList::of(req.services(), group).counts();
    let reads_accounts = is_officer || may_set;
    let prints_letters = is_officer && counts.members > counts.signed_in;
    let mut links = Vec::new();
    for (key, path, is_offered) in [
        ("page-member-accounts", "dues/accounts", reads_accounts),
        ("page-member-payments", "dues/payments", is_officer),
        ("letters-open", "dues/letters", prints_letters),
        ("page-capital", "dues/capital", reads_accounts),
    ] {
        links.extend(is_offered.then(|| req.link(key, paths::below(group.address(), path))));
    }
    links
}

impl Arrears {
    fn new(page: &mut Page<'_>, group: &Group, accounts: &DuesAccounts<'_>, denom: &str) -> Self {
        let req = page.req;
        let words = &req.words;
        let (behind, total) = accounts.behind();
        let all = accounts.count();
        let settled = all.saturating_sub(behind.len());
        let total = words.money(&Coin::new(total.unsigned_abs(), denom));
        let count = accounts.payments_to_review();
        Self {
            summary: say!(
                words,
                "dues-arrears",
                paid = settled,
                all = all,
                total = total
            ),
            bar: Bar::new(&[("yes", settled as u128)], all as u128),
            to_review: (count > 0).then(|| {
                Text::link(
                    say!(words, "dues-count-payments", count = count),
                    paths::below(group.address(), "dues/review"),
                )
            }),
            voting_rights: voting_rights(req, group, accounts),
            members: lists::dues_table(page, "arrears", group, accounts, behind),
        }
    }
}

/// Offers to suspend the voters who are behind, and to give the vote back to suspended members who have paid.
fn voting_rights(req: &RequestContext, group: &Group, accounts: &DuesAccounts<'_>) -> Buttons {
    let (behind, _) = accounts.behind();
    let seats = &group.state.seats;
    // The accounts without seats come last.
    let owing = behind.iter().map_while(|number| seats.get(*number));
    let owing = owing.filter(|seat| seat.standing.is_core());
    // A member who joined without a vote is still at the first revision.
    let settled = seats.held().filter(|seat| {
        seat.standing == Standing::Observer && seat.revision > 1 && !behind.contains(&seat.seat)
    });
    let links = [
        req.offer_for_voters(group, "suspend", owing),
        req.offer_for_voters(group, "restore-vote", settled),
    ];
    Buttons::new(links.into_iter().flatten())
}

fn form<'a>(
    req: &'a RequestContext,
    group: &Group,
    denom: &str,
    terms: Option<&DuesTerms>,
) -> (Form<'a>, Option<NewDues>) {
    let mut form = Form::new(req, SET_DUES);
    // A meeting's decision fills these in. No link may fill in the bank details.
    for name in ["dues-amount", "dues-every", "dues-from"] {
        if let Some(value) = req.query.get(name) {
            form.preset(name, value);
        }
    }
    let earlier = terms.and_then(|terms| terms.rates.last());
    if let Some((terms, rate)) = terms.zip(earlier) {
        form.preset("dues-bank", &terms.bank_details);
        // An earlier day would bring a rate forward that has yet to begin.
        form.preset(
            "dues-from",
            terms
                .next_day
                .as_ref()
                .unwrap_or(&rate.first_day)
                .max(&rate.first_day),
        );
    }
    let rate = fields::rate(&mut form, "dues-amount", denom, earlier);
    let bank_details = form.optional(|form| form.bank_details("dues-bank"));
    let mut options = vec![(
        "voters",
        "dues-voters-only",
        earlier.is_some_and(|rate| rate.voters_only),
    )];
    if group.state.seats.held_by_groups().next().is_some() {
        options.push((
            "groups",
            "dues-groups-too",
            earlier.is_none_or(|rate| rate.groups_too),
        ));
    }
    let options = options
        .into_iter()
        .map(|(value, key, is_set)| (value, value.to_owned(), req.t(key), is_set));
    let ticked = if group.is_federation() {
        vec!["voters", "groups"]
    } else {
        form.checkboxes("dues-who", options)
    };
    let new = form.submitted(rate).map(|rate| NewDues {
        rate: DuesRate {
            voters_only: ticked.contains(&"voters"),
            groups_too: ticked.contains(&"groups"),
            ..rate
        },
        bank_details: bank_details.unwrap_or_default(),
    });
    (form, new)
}
