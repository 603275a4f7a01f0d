//! Follows every link that the treasurer sees, and fills in each form that it finds.

use std::collections::BTreeSet;

use axum::http::Method;

use super::{MARK, busy_coop, changed, coop_in_session, tables, with_two_copies};
use crate::books_steps::Books;
use crate::every_proposal::form::{filled_with, unescape};
use crate::remote_steps::save_page;
use crate::{Browser, between};

/// The starts of the names of the forms that aren't sent, with the reason.
const EXCEPTIONS: [(&str, &str); 6] = [
    (
        "forget",
        "signing out ends the session, so a repeat is anonymous",
    ),
    ("end-", "ending a session has the same result"),
    (
        "erase",
        "erasing twice erases nothing more, and would end the crawl",
    ),
    ("preferences", "it only sets cookies"),
    (
        "vote1",
        "each post prepares its own ballot to sign, and a member's ballot counts once",
    ),
    (
        "issue",
        "each post prepares its own links to sign, because only the browser keeps the secret of printed links",
    ),
];

/// Forms that the crawl must reach and have accepted. Others may refuse its answers.
const MUST_BE_ACCEPTED: [&str; 20] = [
    "add-item",
    "announcement",
    "cancel-meeting",
    "change-balance",
    "change-meeting",
    "create-token",
    "discard-entry",
    "meeting",
    "my-name",
    "own-rate",
    "poll",
    "post",
    "record-charge",
    "record-income",
    "record-missing",
    "reverse",
    "review",
    "set-dues",
    "terms",
    "thread",
];

/// Like [`MUST_BE_ACCEPTED`], for the co-op whose meeting has begun.
const MUST_BE_ACCEPTED_IN_SESSION: [&str; 7] = [
    "adjourn",
    "attendance",
    "change-entry-end",
    "change-entry-erase",
    "check-in",
    "minutes",
    "requests",
];

struct Form {
    /// The page that has the form.
    page: String,
    /// Such as `meetings/N post`.
    kind: String,
    name: String,
}

/// Replaces each number, address and hash, so that the pages of two members have one kind.
fn kind_of(text: &str) -> String {
    let path = text.split(['?', '#']).next().unwrap();
    let parts =
        path.split('/').map(
            |part| match part.find(|letter: char| letter.is_ascii_digit()) {
                Some(_) if part.starts_with("wasm") || part.len() > 40 && !part.contains('-') => {
                    "N"
                }
                Some(0) => "N",
                Some(place) => &part[..place],
                None => part,
            },
        );
    parts.collect::<Vec<_>>().join("/")
}

/// Returns the HTML of each form that is sent by POST, with its name.
fn forms_on(html: &str) -> Vec<(String, &str)> {
    let forms = html.split("<form").skip(1);
    let forms = forms.map(|rest| rest.split("</form>").next().unwrap());
    let named = forms.filter(|form| form.contains("name=\"form\" value=\""));
    named
        .map(|form| {
            (
                between(form, "name=\"form\" value=\"", "\"").to_owned(),
                form,
            )
        })
        .collect()
}

async fn find_forms(books: &Books) -> Vec<Form> {
    let mut eve = books.coop.eve.copy_for(&books.coop.club.relay);
    let mut waiting = vec![books.coop.at("talk"), "/account".to_owned()];
    let mut seen = BTreeSet::new();
    let mut found: Vec<Form> = Vec::new();
    while let Some(link) = waiting.pop() {
        if eve.open(&link).await.status != 200 {
            continue;
        }
        for (name, _) in forms_on(&eve.html) {
            let kind = format!("{} {}", kind_of(&eve.path), kind_of(&name));
            if found.iter().all(|form| form.kind != kind) {
                found.push(Form {
                    page: eve.path.clone(),
                    kind,
                    name,
                });
            }
        }
        for anchor in eve.html.split("<a ").skip(1) {
            let Some((_, rest)) = anchor.split_once("href=\"") else {
                continue;
            };
            let target = unescape(rest.split(['"', '#']).next().unwrap());
            let is_page = target.starts_with('/')
                && !target.contains("format=")
                && !target.contains("download=");
            let identity = target.split("back=").next().unwrap().to_owned();
            if is_page && seen.len() < 400 && seen.insert(identity) {
                waiting.push(target);
            }
        }
    }
    found
}

/// Opens a form's page, and returns the address and the values that its first button would send.
async fn fill(
    tab: &mut Browser,
    form: &Form,
    mark: &str,
) -> Option<(String, Vec<(String, String)>)> {
    tab.open(&form.page).await;
    let (_, html) = forms_on(&tab.html)
        .into_iter()
        .find(|(name, _)| *name == form.name)?;
    let tag = html.split('>').next().unwrap();
    let action = if tag.contains(" action=\"") {
        unescape(between(tag, " action=\"", "\""))
    } else {
        tab.path.clone()
    };
    let action = action
        .split('#')
        .next()
        .filter(|path| !path.is_empty())
        .unwrap_or(&tab.path);
    Some((action.to_owned(), filled_with(html, mark)))
}

async fn post(
    tab: &mut Browser,
    (action, values): &(String, Vec<(String, String)>),
) -> (u16, String) {
    action.clone_into(&mut tab.path);
    let request = tab.request(Method::POST, action).form(values);
    tab.follow(request).await;
    (tab.status, tab.path.clone())
}

/// Returns whether the form was accepted, or what went wrong.
async fn check(books: &mut Books, form: &Form, mark: &str) -> Result<bool, String> {
    let relay = &books.coop.club.relay;
    let [mut first, mut second] = [0, 1].map(|_| books.coop.eve.copy_for(relay));
    let (Some(filled), Some(stale)) = (
        fill(&mut first, form, mark).await,
        fill(&mut second, form, mark).await,
    ) else {
        return Ok(false);
    };
    let token = &filled
        .1
        .iter()
        .find(|(name, _)| name == "csrf")
        .ok_or("it has no token")?
        .1;
    if *token != first.cookies["folkmoot-csrf"] {
        return Err("its template must use `req.form_token()`".to_owned());
    }
    let both = async { tokio::join!(post(&mut first, &filled), post(&mut second, &filled)) };
    let (one, other) = books.coop.club.while_polling(both).await;
    let after = tables(books).await;
    books
        .coop
        .club
        .while_polling(post(&mut first, &stale))
        .await;
    let later = tables(books).await;
    books.coop.eve.cookies.clone_from(&first.cookies);
    if one.0 >= 400 && other.0 >= 400 {
        return if one.0.max(other.0) < 500 {
            Ok(false)
        } else {
            Err(format!("{one:?} {other:?}"))
        };
    }
    let doubled = with_two_copies(&after, mark);
    if one != other || !doubled.is_empty() {
        return Err(format!(
            "twice at once, it gives {one:?} and {other:?}, and two rows in {doubled:?}"
        ));
    }
    match changed(&after, &later).as_slice() {
        [] => Ok(true),
        tables => Err(format!("from an older page, it changes {tables:?}")),
    }
}

#[tokio::test]
async fn every_form_has_its_effect_once() {
    let books = Box::pin(busy_coop()).await;
    Box::pin(check_all(books, &MUST_BE_ACCEPTED)).await;
}

#[tokio::test]
async fn the_forms_of_a_meeting_and_of_the_list_have_their_effect_once() {
    let books = Box::pin(coop_in_session()).await;
    Box::pin(check_all(books, &MUST_BE_ACCEPTED_IN_SESSION)).await;
}

#[expect(
    clippy::print_stdout,
    reason = "a failed test shows which forms were accepted"
)]
async fn check_all(mut books: Books, must_be_accepted: &[&str]) {
    let mut forms = find_forms(&books).await;
    forms.retain(|form| {
        EXCEPTIONS
            .iter()
            .all(|(start, _)| !form.name.starts_with(start))
    });
    // These would take other forms away.
    forms.sort_by_key(|form| {
        ["cancel", "delete", "close", "discard"]
            .iter()
            .any(|word| form.name.contains(word))
    });
    let mut accepted = BTreeSet::new();
    let mut faults = Vec::new();
    for (number, form) in forms.iter().enumerate() {
        match Box::pin(check(&mut books, form, &format!("{MARK}{number:03}"))).await {
            Ok(true) => drop(accepted.insert(kind_of(&form.name))),
            Ok(false) => println!("not accepted: {}", form.kind),
            Err(fault) => faults.push(format!("{}: {fault}", form.kind)),
        }
    }
    println!(
        "{} forms, of which these were accepted: {accepted:?}",
        forms.len()
    );
    for name in must_be_accepted
        .iter()
        .filter(|name| !accepted.contains(**name))
    {
        faults.push(format!("{name} wasn't accepted"));
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[tokio::test]
async fn an_old_page_never_undoes_a_change_silently_and_a_new_page_can_repeat_it() {
    let mut books = Books::new().await;
    let page = books.coop.at("books");
    let income = |token: &str, amount: &str| {
        let values = [
            ("csrf", token),
            ("form", "record-income"),
            ("amount", amount),
            ("income-for", "Stall"),
            ("date", "2026-01-01"),
        ];
        (
            page.clone(),
            values
                .map(|(name, value)| (name.to_owned(), value.to_owned()))
                .to_vec(),
        )
    };
    let eve = books.coop.eve.open(&page).await;
    let old = eve.cookies["folkmoot-csrf"].clone();
    let first = post(eve, &income(&old, "5")).await;
    assert!(first.1.starts_with("/sign/"), "{}", eve.main());
    for _ in 0..2 {
        assert_eq!(post(eve, &income(&old, "5")).await, first);
    }
    assert_ne!(post(eve, &income(&old, "6")).await, first);

    post(eve, &income(&old, "5")).await;
    eve.shows(409, "already sent this form").shows(409, "Stall");
    save_page(eve, "sent-already");
    let new = eve.open(&page).await.cookies["folkmoot-csrf"].clone();
    let again = post(eve, &income(&new, "5")).await;
    assert!(again.1.starts_with("/sign/") && again != first, "{again:?}");
}
