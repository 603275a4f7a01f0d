//! Parses the search filters for resources.

use folkmoot_commons::{Access, Currency, MAX_NAME, Refusal, Search, Uuid, ensure};
use folkmoot_detail::{Detail, detail};
use folkmoot_words::say;

use crate::request::RequestContext;
use crate::ui::Form;

/// About half of the Earth's circumference.
const MAX_KM: u64 = 20_000;
pub(super) const FILTERS: [&str; 8] = [
    "sought",
    "resource-type",
    "begins",
    "ends",
    "max-cost",
    "access",
    "near",
    "km",
];
/// Parameters for paging and export, and those that any page accepts.
const SETTINGS: [&str; 9] = [
    "after",
    "resources",
    "table",
    "format",
    "language",
    "zone",
    "back",
    "recorded",
    "shown",
];
/// Other sites and mail programs add parameters with these prefixes to links, or with the suffix `clid`, such as `fbclid`.
const TRACKING: [&str; 7] = ["utm_", "mtm_", "pk_", "mc_", "igsh", "_ga", "_hs"];

/// Adds the filters to the form and reads them. The words and the category are hidden fields, because the screen has its
/// own controls for them. The result is incomplete if the form has faults.
pub(super) fn read(form: &mut Form<'_>, currency: Option<Currency>) -> Search {
    let [q, resource_type] = ["sought", "resource-type"].map(|name| {
        let text = form.text(name);
        form.hidden_field(name, &text);
        Some(text).filter(|text| !text.is_empty())
    });
    let mut search = Search {
        q,
        resource_type,
        free_from: form.minute("begins"),
        free_until: form.minute("ends"),
        max_cost: (form.money("max-cost", currency)).map(|most| most.to_string()),
        access: form.term("access", Access::ALL, Access::as_str),
        after: form.req.query_param("after").parse().ok(),
        ..Search::default()
    };
    (search.latitude, search.longitude) = form.coordinates("near").unzip();
    let km = form.number("km", 0..=MAX_KM);
    search.within_km = km.and_then(|km| u32::try_from(km).ok());
    for (given, needed) in [
        ("begins", "ends"),
        ("ends", "begins"),
        ("near", "km"),
        ("km", "near"),
    ] {
        if !form.text(given).is_empty() && form.text(needed).is_empty() {
            let words = &form.req.words;
            let error = say!(
                words,
                "fault-needed-with",
                other = words.quoted(&words.term("field", given))
            );
            form.add_error(needed, error);
        }
    }
    search
}

/// Refuses a parameter that would otherwise be ignored, such as a misspelt filter.
pub(super) fn check_parameters(req: &RequestContext) -> Result<(), Refusal> {
    for (name, value) in &req.query {
        let name = name.as_str();
        let is_tracking =
            name.ends_with("clid") || TRACKING.iter().any(|prefix| name.starts_with(*prefix));
        ensure!(
            is_tracking || FILTERS.contains(&name) || SETTINGS.contains(&name),
            Invalid,
            "unknown-filter",
            name = format!("{:?}", shortened(name)),
            known = FILTERS.join(", ")
        );
        let (is_readable, allowed) = match name {
            "after" => (value.parse::<Uuid>().is_ok(), detail!("resource-id")),
            "table" => (
                matches!(value.as_str(), "resources" | "awaited"),
                Detail::from("resources"),
            ),
            "format" => (
                matches!(value.as_str(), "csv" | "json"),
                detail!("csv-or-json"),
            ),
            _ => continue,
        };
        ensure!(
            is_readable || value.is_empty(),
            Invalid,
            "parameter-unreadable",
            name,
            value = format!("{:?}", shortened(value)),
            allowed
        );
    }
    Ok(())
}

fn shortened(text: &str) -> String {
    text.chars().take(MAX_NAME).collect()
}
