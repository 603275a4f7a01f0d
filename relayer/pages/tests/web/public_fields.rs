//! Whatever a member of a members-only group types into a form stays off the chain, unless its field says otherwise.

use std::collections::BTreeSet;

use folkmoot_database::Database;
use harness::browser::{Browser, between};
use harness::builders::ethereum;
use serde_json::Value;

use super::board::send_filled_in;
use super::coop::Coop;

const NOTE: &str = "Public: anybody can read";
/// These forms have a choice that needs oversight or a nomination. The services' tests seal their messages.
const NEED_OTHER_STATE: [&str; 3] = ["propose/answer", "do/concern", "do/object-nomination"];

struct Field {
    name: String,
    value: String,
    /// Whether the value has the field's marker.
    is_free: bool,
    is_marked_public: bool,
}

fn marker(name: &str) -> String {
    format!("Marker{}X", name.replace('-', ""))
}

/// Returns the path of every form for a proposal or a direct action, from the catalogs.
fn forms() -> BTreeSet<String> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../app/words/locales/en");
    let mut paths = BTreeSet::new();
    for file in std::fs::read_dir(folder).unwrap() {
        let catalog = std::fs::read_to_string(file.unwrap().path()).unwrap();
        for (key, _) in catalog.lines().filter_map(|line| line.split_once(" =")) {
            paths.extend(
                key.strip_prefix("propose-")
                    .map(|kind| format!("propose/{kind}")),
            );
            paths.extend(key.strip_prefix("act-").map(|kind| format!("do/{kind}")));
        }
    }
    paths
}

fn attribute<'a>(tag: &'a str, name: &str) -> &'a str {
    let rest = tag.split_once(&format!(" {name}=\""));
    rest.map_or("", |(_, rest)| rest.split('"').next().unwrap())
}

/// Returns a valid value for a text field. A field that isn't known to be anything else counts as free text.
fn typed(coop: &Coop, name: &str) -> String {
    let marker = marker(name);
    match name {
        "wallet" => ethereum("Zed").address(),
        "group" | "contract" => coop.club.group.clone(),
        "to" | "paying-account" | "spare-key" => coop.club.world.address("Ann"),
        "payments" => format!("{} 1", coop.club.world.address("Ann")),
        "hash" => "ab".repeat(32),
        "denom" => String::new(),
        "members" => format!("{marker}, {}", ethereum("Zed").address()),
        "answers" => format!("{marker} = {marker}"),
        "message" => format!("{{\"{marker}\":{{}}}}"),
        _ => marker,
    }
}

/// Fills in the form on the page: every text field, the first option of each choice, and the required numbers and dates.
fn fill_in(coop: &Coop, html: &str, form_name: &str) -> Vec<Field> {
    let form = between(html, &format!("id=\"form-{form_name}\""), "</form>");
    let mut fields: Vec<Field> = Vec::new();
    for (start, _) in form.match_indices('<') {
        let rest = &form[start..];
        let tag = rest.split('>').next().unwrap();
        let name = attribute(tag, "name");
        let preset = attribute(tag, "value");
        let is_required = tag.contains(" required");
        let is_known = fields.iter().any(|field| field.name == name);
        if is_known || ["", "csrf", "form", "button"].contains(&name) {
            continue;
        }
        let value = match attribute(tag, "type") {
            "hidden" | "radio" => preset.to_owned(),
            "date" if is_required => "2040-01-01".to_owned(),
            "" if tag.starts_with("<select") => {
                let options = between(rest, ">", "</select>").split("<option");
                let mut values = options.map(|option| attribute(option, "value"));
                let first = values.find(|value| !value.is_empty() && is_required);
                first.unwrap_or_default().to_owned()
            }
            "" if tag.contains("inputmode") && preset.is_empty() && is_required => "1".to_owned(),
            "" if tag.contains("inputmode") => preset.to_owned(),
            "" => typed(coop, name),
            _ => continue,
        };
        let notes = form.split_once(&format!("<div id=\"{form_name}-{name}-notes\">"));
        fields.push(Field {
            is_free: value.contains(&marker(name)),
            is_marked_public: notes
                .is_some_and(|(_, rest)| rest.split("</div>").next().unwrap().contains(NOTE)),
            name: name.to_owned(),
            value,
        });
    }
    fields
}

/// Sends a form, and returns the order that the member is then asked to sign.
async fn order(
    db: &Database,
    member: &mut Browser,
    form_name: &str,
    fields: &[Field],
) -> Option<String> {
    let values = fields.iter().map(|field| (&*field.name, &*field.value));
    member.send(form_name, &values.collect::<Vec<_>>()).await;
    if form_name == "save-rule" {
        send_filled_in(member, "review", &[]).await;
    }
    let id = folkmoot_services::secret::id_of(member.path.strip_prefix("/sign/")?);
    let query = sqlx::query_scalar("SELECT body FROM tokens WHERE id = $1").bind(id);
    let request: String = query.fetch_one(db.readers()).await.unwrap();
    let request: Value = serde_json::from_str(&request).unwrap();
    let act = &request["kind"]["Order"]["order"]["act"];
    assert!(act.is_object(), "{request}");
    Some(act.to_string())
}

#[tokio::test]
async fn a_typed_text_reaches_the_chain_only_if_its_field_is_marked_as_public() {
    let (coop, [mut ada, ..]) = Coop::with_members("members").await;
    let source = coop.club.config.pages_database().unwrap();
    let db = Database::open(source, &folkmoot_services::database::schema())
        .await
        .unwrap();
    let mut published = Vec::new();
    let mut refused = Vec::new();
    let mut sent = 0;
    for path in forms() {
        ada.open(&coop.at(&path)).await;
        // A role is edited in the table of rules, which then has the form for proposing.
        let form_name = match &*path {
            "propose/role" => "save-rule",
            _ => "review",
        };
        let has_form = ada.html.contains(&format!("id=\"form-{form_name}\""));
        if !has_form || NEED_OTHER_STATE.contains(&&*path) {
            continue;
        }
        let mut fields = fill_in(&coop, &ada.html, form_name);
        for field in fields
            .iter_mut()
            .filter(|field| field.name == "document-kind")
        {
            field.value = "cell_state".to_owned();
        }
        let Some(order) = order(&db, &mut ada, form_name, &fields).await else {
            // Every proposal's title and description are read by the same code.
            let is_special = |field: &&Field| {
                field.is_free
                    && !field.is_marked_public
                    && !["title", "text"].contains(&&*field.name)
            };
            let untested = fields.iter().filter(is_special);
            refused.extend(untested.map(|field| {
                format!(
                    "{path} {}: {}",
                    field.name,
                    between(&ada.html, "<main", "<form")
                )
            }));
            continue;
        };
        sent += 1;
        for field in fields
            .iter()
            .filter(|field| order.contains(&marker(&field.name)))
        {
            assert!(
                field.is_marked_public,
                "{path} publishes {}: {order}",
                field.name
            );
            published.push(format!("{path} {}", field.name));
        }
    }
    assert_eq!(refused, [""; 0]);
    assert!(sent >= 15, "only {sent} forms were accepted");
    let expected = [
        "role rule-role-name",
        "role duties",
        "role commitment",
        "subgroup name",
    ];
    assert_eq!(published, expected.map(|field| format!("propose/{field}")));
}

#[tokio::test]
async fn members_read_a_sealed_document_before_and_after_it_is_adopted() {
    let (coop, mut members) = Coop::with_members("members").await;
    let fields = [
        ("title", "Our state"),
        ("document-kind", "cell_state"),
        ("document", "Bakers in spring"),
        ("uri", "https://example.org/bakers"),
        ("hash", &"ab".repeat(32)),
        ("answers", "Fair pay = Ada gets 22 an hour"),
    ];
    let texts = [
        "Bakers in spring",
        "example.org/bakers",
        "Fair pay",
        "Ada gets 22 an hour",
    ];
    let form = members[0].open(&coop.at("propose/document")).await;
    form.shows(200, "Public, unless you choose a document type");
    coop.act(&mut members[0], "propose/document", "review", &fields)
        .await;
    let proposal = coop.passes(&mut members, "").await;
    let mut read = String::new();
    for table in ["documents", "answers"] {
        read += &members[1]
            .open(&coop.at(&format!("about?table={table}&format=csv")))
            .await
            .html;
    }
    members[1]
        .open(&coop.at("about"))
        .await
        .shows(200, texts[0])
        .lacks("private:");
    let chain = coop.club.world.raw_state(&coop.group).await;
    for text in texts {
        members[1].open(&proposal).await.shows(200, text);
        assert!(!chain.contains(text), "{text}");
    }
    assert!(
        read.contains(texts[0]) && read.contains(texts[3]) && !read.contains("private:"),
        "{read}"
    );
}
