//! The comparison notices each kind of break.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::compare_files;
use super::comparison::{Direction, compare_schemas};
use crate::release::Release;

fn reference(name: &str) -> Value {
    json!({ "$ref": format!("#/definitions/{name}") })
}

#[test]
fn a_change_is_judged_by_who_writes_the_json() {
    let old = json!({
        "required": ["a"],
        "properties": { "a": { "$ref": "#/definitions/A" }, "b": { "enum": ["x", "y"] }, "c": {} },
        "definitions": { "A": { "type": "integer" } },
    });
    let new = json!({
        "required": ["d"],
        "properties": { "a": { "type": ["integer", "null"] }, "b": { "enum": ["x", "z"] }, "d": {} },
    });
    let gone = ".c is gone";
    let narrowed = r#".b is no longer possibly "y""#;
    let compared = |direction| compare_schemas(&old, &new, direction);
    assert_eq!(
        compared(Direction::Sent),
        [".d is required now", gone, narrowed]
    );
    assert_eq!(
        compared(Direction::Received),
        [
            ".a is no longer required",
            gone,
            ".a may be null now",
            narrowed
        ]
    );
}

#[test]
fn a_definition_is_compared_with_each_one_that_replaces_it() {
    let document = |fields: [&str; 3]| {
        json!({
            "properties": { "a": reference(fields[0]), "b": reference(fields[1]), "c": reference(fields[2]) },
            "definitions": {
                "Count": { "properties": { "n": { "type": "integer" } } },
                "Text": { "properties": { "n": { "type": "string" } } },
            },
        })
    };
    let old = document(["Count", "Count", "Text"]);
    let new = document(["Count", "Text", "Count"]);
    assert_eq!(
        compare_schemas(&old, &new, Direction::Received),
        [
            r#".b.n is no longer of type "integer""#,
            r#".c.n is no longer of type "string""#
        ]
    );
}

/// Each level doubles the number of paths, and the last level refers to the first.
#[test]
fn a_break_behind_many_paths_of_a_recursive_type_is_reported_once() {
    let mut old = reference("0");
    for level in 0..40 {
        let next = reference(&((level + 1) % 40).to_string());
        old["definitions"][level.to_string()] =
            json!({ "properties": { "a": next, "b": next, "c": { "enum": [1, 2] } } });
    }
    let mut new = old.clone();
    new["definitions"]["39"]["properties"]["c"]["enum"] = json!([1]);
    assert_eq!(
        compare_schemas(&old, &new, Direction::Sent),
        [".a".repeat(39) + ".c is no longer possibly 2"]
    );
}

#[test]
fn breaks_in_the_released_routes_are_noticed() {
    let file = "schema/relayer/openapi.json";
    let old = Release::latest().text(file);
    let mut new: Value = serde_json::from_str(&old).unwrap();
    new["paths"]["/api/v1/sign-out"] = json!({});
    new["paths"]["/api/v1/sign-in"]["post"]["requestBody"] = json!({});
    new["paths"]["/api/v1/tokens"]["get"]["parameters"] =
        json!([{ "name": "day", "required": true }]);
    new["components"]["schemas"]["TransferRow"]["properties"]["moved"] =
        json!({ "type": "string" });
    let breaks = BTreeSet::from_iter(compare_files(file, &old, &new.to_string()));
    let expected = [
        r#".sides[].rows[].moved is no longer of type "integer""#,
        "get /api/v1/tokens.day is required now",
        "post /api/v1/sign-in request application/json  is gone",
        "post /api/v1/sign-out is gone",
    ];
    assert_eq!(breaks.len(), expected.len(), "{breaks:#?}");
    for ending in expected {
        assert!(
            breaks.iter().any(|found| found.ends_with(ending)),
            "{breaks:#?}"
        );
    }
}
