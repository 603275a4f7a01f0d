//! Asks today's site what a script asked the release, with the same token.

use harness::wait::until_ok;
use reqwest::Method;
use serde::Deserialize;
use serde_json::{Value, json};

use super::hosted::{Hosted, fetch};
use crate::answers::Compare;

/// A line of `answers.jsonl`: what the release told a script.
#[derive(Deserialize)]
struct Answer {
    path: String,
    token: String,
    answer: Value,
}

/// Removes the sentences for people, which any release may reword.
fn remove_wording(answer: &mut Value) {
    const WORDING: &str =
        "heading label left_out missing progress readers sentence sentences summary table unseen";
    match answer {
        Value::Array(items) => items.iter_mut().for_each(remove_wording),
        Value::Object(fields) => {
            for name in WORDING.split(' ') {
                fields.remove(name);
            }
            // A single text of this name is a bank account.
            fields.retain(|name, value| name != "details" || value.is_string());
            // A late entry's ratio is a sentence, and a partner's is a number.
            fields.retain(|name, value| name != "ratio" || !value.is_string());
            // Releases before 0.2.0 didn't name the venture in a refund's description.
            fields.retain(|name, value| name != "description" || !is_old_refund(value));
            fields.values_mut().for_each(remove_wording);
        }
        _ => {}
    }
}

fn is_old_refund(description: &Value) -> bool {
    description == "Part of the unspent money" || description == "Payment from “Summer”"
}

/// Releases before 0.2.0 counted a venture's unpaid payments as its account holder's. The total stays the same.
fn remove_holders_parts(report: &mut Value) {
    if let Some(Value::Object(bank)) = report.get_mut("bank")
        && bank["held"] != 0
    {
        bank.retain(|name, _| !["unpaid", "held", "in_transit"].contains(&name.as_str()));
    }
}

/// Release 0.1.1 wrongly reported a partner's share as the venture's income. This venture has had no real income.
fn correct_venture_report(report: &mut Value) {
    let shares = report["income"].as_i64().unwrap();
    report["members_money"] = json!(report["members_money"].as_i64().unwrap() + shares);
    report["income"] = json!(0);
    report["income_by_source"] = json!([]);
    for month in report["months"].as_array_mut().unwrap() {
        month["income"] = json!(0);
    }
}

/// Removes the claims of release 0.1.2, and the figures that replace them. `organisations/claims.rs` checks those.
fn remove_late_money(answer: &mut Value) {
    let is_late = |item: &Value| item["kind"] == "claim" || item["is_balance"] == true;
    if let Some(Value::Array(items)) = answer.get_mut("items") {
        items.retain(|item| !is_late(item));
    }
    for (parent, names) in [
        ("", &["differences", "to_pay", "debts", "held"][..]),
        ("/joint", &["partners", "periods"]),
    ] {
        if let Some(Value::Object(fields)) = answer.pointer_mut(parent) {
            fields.retain(|name, _| !names.contains(&name.as_str()));
        }
    }
}

fn has_late_claims(site: &Hosted, path: &str) -> bool {
    let is_about = |name: &str| path.contains(&format!("{}/books", site.group(name)));
    site.release.commit == "80006bb4"
        && site.has_group("paddlers")
        && ["summer", "hikers", "swimmers", "paddlers"]
            .into_iter()
            .any(is_about)
}

/// Returns what the release answered at a group's route.
pub fn recorded_answer(site: &Hosted, group: &str, route: &str) -> Value {
    let path = format!("/api/v1/groups/{}/{route}", site.group(group));
    let lines = site.read("answers.jsonl");
    let mut answers = lines
        .lines()
        .map(|line| serde_json::from_str::<Answer>(line).unwrap());
    answers
        .find(|recorded| recorded.path == path)
        .unwrap()
        .answer
}

pub fn assert_same_answers(site: &Hosted) {
    // Release 0.1.2 had other words for an account whose name it had deleted.
    let answers = site
        .read("answers.jsonl")
        .replace("An invited person", "Name lost");
    for line in answers.lines() {
        let Answer {
            path,
            token,
            mut answer,
        } = serde_json::from_str(line).unwrap();
        remove_wording(&mut answer);
        if site.release.commit == "bd93b99e"
            && path == format!("/api/v1/groups/{}/books/report", site.group("summer"))
        {
            correct_venture_report(&mut answer);
        }
        if path.ends_with("/books/report") {
            remove_holders_parts(&mut answer);
        }
        let has_late_claims = has_late_claims(site, &path);
        if has_late_claims {
            remove_late_money(&mut answer);
        }
        until_ok(|| {
            let request = site.request(Method::GET, &path).bearer_auth(&token);
            let body = fetch(request).map_err(|error| format!("{path}: {error}"))?;
            let mut today = serde_json::from_str(&body).unwrap();
            if has_late_claims {
                remove_late_money(&mut today);
            }
            let differences = Compare::Values.differences(&path, &answer, &today);
            differences
                .is_empty()
                .then_some(())
                .ok_or(differences.join("\n"))
        });
    }
}
