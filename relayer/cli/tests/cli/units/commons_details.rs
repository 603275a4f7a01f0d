//! The outline of a record's details.

use folkmoot::internal::outline;
use folkmoot_commons::Uuid;
use serde_json::json;

#[test]
fn shows_amounts_and_names_and_omits_empty_fields() {
    let farm = Uuid::from_u128(1);
    let details = json!({
        "confirmers": [],
        "cost_model": { "per": "hour", "rate": { "cents": 1250, "currency": "EUR" } },
        "hold": false,
        "offers": { farm.to_string(): "A pump" },
        "purpose": "2027-03-01T01:00:00Z",
        "request": { "description": "", "mandates": [null] },
        "shares": [{ "cooperative": farm, "weight": 1 }, { "cooperative": farm, "weight": 2 }],
    });
    let expected = "\
cost model:
  per: hour
  rate: 12.50 EUR
hold: no
offers:
  Farm: A pump
purpose: 2027-03-01T01:00:00Z
shares:
  cooperative: Farm
  weight: 1
shares:
  cooperative: Farm
  weight: 2";
    let lines = outline(&details, &|_| "Farm".to_owned());
    assert_eq!(lines.join("\n"), expected);
}
