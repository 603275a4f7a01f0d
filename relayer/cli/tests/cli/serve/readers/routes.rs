//! Asks every page and REST route. A route is for its group's readers unless it has a rule here, and a route that names
//! no group fails the test until it has one.

use std::collections::BTreeMap;

use reqwest::Method;
use serde_json::{Value, json};

use super::{Caller, Tenants, text};

macro_rules! source {
    ($file:literal) => {
        include_str!(concat!("../../../../../", $file))
    };
}

/// The functions whose pages aren't below `/groups/{group}`.
const TOP_LEVEL: [&str; 5] = [
    "routes",
    "site_routes",
    "device_routes",
    "host_routes",
    "venture_routes",
];

/// The paths that the source names by a constant.
const CONSTANTS: [(&str, &str); 8] = [
    ("&format!(", "/assets/app.css"),
    ("account::CALLBACK", "/callback"),
    ("paths::NEW_ADDRESS", "/new-address"),
    ("paths::DEVICES", "/account/devices"),
    ("paths::HOST", "/host"),
    ("paths::NEW_OVERSIGHT", "/oversight/new"),
    ("host_page::federation::PATH", "/host/other-sites"),
    ("other_site::PASTE_PATH", "/ventures/answer"),
];

/// The routes that an outsider may get an answer from, by rule. `*` stands for the rest of a path.
const RULES: [(&str, &[&str]); 7] = [
    (
        "it says nothing about a group",
        &[
            "/assets/*",
            "/booth.html",
            "/components",
            "/demo",
            "/playground",
            "/preferences",
            "/healthz",
            "/readyz",
            "/metrics",
            "/wallet",
            "/api/{*rest}",
            "/api/v1/relayer/openapi.json",
            "/api/v1/openapi.json",
            "/api/v1/sign-in",
            "/api/v1/sign-in-form",
            "/api/v1/sign-out",
            "/found*",
            "/api/v1/founder-check",
            "/api/v1/complete-groups",
        ],
    ),
    (
        "it lists only the groups that the caller may read",
        &[
            "/",
            "/groups",
            "/search",
            "/members/{member}/*",
            "/api/v1/groups",
            "/api/v1/inbox",
            "/chain/export",
        ],
    ),
    (
        "it has only the caller's own data, or that of their own groups",
        &[
            "/account*",
            "/notifications",
            "/my-data",
            "/my-words",
            "/new-address",
            "/recover",
            "/receipts/{id}",
            "/files/{id}",
            "/ventures/*",
            "/oversight/new",
            "/commons*",
            "/callback",
            "/api/v1/my-data",
            "/api/v1/receipts/{receipt}",
            "/api/v1/tokens*",
            "/api/v1/ventures*",
            "/api/v1/graphql",
            "/groups/{group}/own-money",
            "/api/v1/groups/{group}/books/own-money",
            "/api/v1/groups/{group}/my-data*",
        ],
    ),
    (
        "it needs the secret in a link, or another site's signature",
        &[
            "/setup/*",
            "/start/{secret}",
            "/device/{secret}",
            "/mail/*",
            "/join/{token}",
            "/ask-to-join/{token}",
            "/sign/{token}",
            "/partner/{token}",
            "/api/v1/join/{token}",
            "/api/v1/partner-links/*",
            "/api/v1/links/*",
            "/api/v1/federation/*",
        ],
    ),
    (
        "it is for the host",
        &["/host*", "/api/v1/host/*", "/api/v1/registers"],
    ),
    (
        "a client needs it before it can sign in or be invited",
        &["/logos/{id}", "/api/v1/groups/{group}/privacy"],
    ),
    (
        "a signed message is its own credential",
        &[
            "/api/v1/groups/{group}/orders",
            "/api/v1/groups/{group}/proposals/{proposal}/ballots",
        ],
    ),
];

fn has_rule(route: &str) -> bool {
    let mut patterns = RULES.iter().flat_map(|(_, patterns)| *patterns);
    patterns.any(|pattern| match pattern.strip_suffix('*') {
        Some(start) => route.starts_with(start),
        None => route == *pattern,
    })
}

/// Returns the first argument of each call of `route` in a source file.
fn routes_in(source: &str) -> impl Iterator<Item = &str> {
    source.split(".route(").skip(1).map(|call| {
        let call = call.trim_start();
        if let Some(literal) = call.strip_prefix('"') {
            return literal.split('"').next().unwrap();
        }
        let known = CONSTANTS.iter().find(|(name, _)| call.starts_with(name));
        known
            .unwrap_or_else(|| panic!("unknown path in {}", call.lines().next().unwrap()))
            .1
    })
}

fn all_routes(caller: &Caller<'_>) -> Vec<(Method, String)> {
    let mut pages = Vec::new();
    for function in source!("pages/src/app/routes.rs").split("fn ").skip(1) {
        let name = function.split('(').next().unwrap();
        let start = if TOP_LEVEL.contains(&name) {
            ""
        } else {
            "/groups/{group}"
        };
        pages.extend(routes_in(function).map(|route| format!("{start}{route}")));
    }
    for source in [
        source!("core/server/src/api/routes.rs"),
        source!("core/server/src/api/probes.rs"),
        source!("host/site/src/routes.rs"),
        source!("resources/gateway/src/router.rs"),
    ] {
        pages.extend(routes_in(source).map(str::to_owned));
    }
    let mut all: Vec<_> = pages
        .into_iter()
        .map(|route| (Method::GET, route))
        .collect();
    let document = caller.get("/api/v1/relayer/openapi.json").1;
    let document: Value = serde_json::from_str(&document).unwrap();
    for (route, operations) in document["paths"].as_object().unwrap() {
        for method in operations.as_object().unwrap().keys() {
            all.push((method.to_uppercase().parse().unwrap(), route.clone()));
        }
    }
    // Signing out comes last.
    all.sort_by_key(|(_, route)| route.ends_with("/sign-out"));
    assert!(all.len() > 300, "only {} routes were found", all.len());
    all
}

/// Fills in a route's parameters with what an outsider knows or can guess.
fn path_of(route: &str, tenants: &Tenants) -> String {
    let receipt = text(&tenants.receipts[0]["receipt"]);
    let member = tenants.voters[0].address();
    let segments = route.split('/').map(|segment| match segment {
        "{group}" | "{address}" => tenants.group.as_str(),
        "{member}" => &member,
        "{receipt}" | "{id}" if route.contains("/receipts/") && !route.contains("{group}") => {
            &receipt
        }
        _ if segment.starts_with('{') => "1",
        _ => segment,
    });
    let path = segments.collect::<Vec<_>>().join("/");
    path.strip_suffix('/')
        .filter(|path| !path.is_empty())
        .unwrap_or(&path)
        .to_owned()
}

/// A forged order's errors could confirm a member's seat, and name the proposal's hash.
fn body_of(route: &str, member: &str) -> Value {
    let act = json!({"withdraw": {"proposal": 1}});
    let signatures = json!([{"wallet": member, "signature": "0x00"}]);
    let order = json!({"seat": 2, "act": act, "number": 1, "expires": 4_000_000_000_u64, "signatures": signatures});
    match route.rsplit('/').next().unwrap() {
        "ballot-form" => json!({"wallet": member, "choice": "yes"}),
        "order-form" => json!({"wallet": member, "act": act}),
        "orders" => json!({"orders": [order]}),
        "ballots" => {
            json!({"wallet": member, "signature": "0x00", "choice": "yes", "revision": 1, "expires": 1})
        }
        _ => json!({}),
    }
}

/// Returns each answer by its request.
pub(super) fn ask_all(tenants: &Tenants, caller: &Caller<'_>) -> BTreeMap<String, String> {
    let member = tenants.voters[0].address();
    // A member's own group must not be a way to ask about another one.
    let act = json!({"withdraw_upstream": {"group": tenants.group, "proposal": 1}});
    let wanted = json!({"wallet": tenants.neighbour.address(), "act": act});
    let path = format!("/api/v1/groups/{}/order-form", tenants.other_group);
    let (_, answer) = caller.send(Method::POST, &path, Some(&wanted));
    let mut answers = BTreeMap::from([(path, String::from_utf8_lossy(&answer).into_owned())]);

    let mut faults = Vec::new();
    for (method, route) in all_routes(caller) {
        let request = format!("{method} {route}");
        let body = (method != Method::GET).then(|| body_of(&route, &member));
        let (status, answer) = caller.send(method, &path_of(&route, tenants), body.as_ref());
        if !has_rule(&route) && !route.contains("/groups/{group}") {
            faults.push(format!("{request} has no rule"));
        } else if !has_rule(&route) && !matches!(status, 204 | 303 | 400..=499) {
            faults.push(format!("{request} answers with status {status}"));
        }
        let mut answer = String::from_utf8_lossy(&answer).into_owned();
        // A page may repeat its own address. The documents' examples have ballots.
        if route.contains("{member}") {
            answer = answer.replace(&member, "");
        }
        if !route.ends_with("openapi.json") {
            answers.insert(request, answer);
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    answers
}
