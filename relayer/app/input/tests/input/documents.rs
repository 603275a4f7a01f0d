use folkmoot_api::msg::Standing;
use folkmoot_input::document::Format::{Json, Toml};
use folkmoot_input::document::{Document, parse};
use serde::Deserialize;

#[derive(Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
struct Group {
    name: String,
    #[serde(default)]
    seats: Vec<Seat>,
}

#[derive(Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
struct Seat {
    weight: Option<u64>,
    pay: Option<Pay>,
}

#[derive(Debug, PartialEq, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Pay {
    Monthly { amount: String, taxed: bool },
}

#[test]
fn quotes_around_whole_numbers_are_optional() {
    let expected = Group {
        name: "2027".to_owned(),
        seats: vec![Seat {
            weight: Some(5),
            pay: Some(Pay::Monthly {
                amount: "900".to_owned(),
                taxed: true,
            }),
        }],
    };
    let json = r#"{"name": 2027, "seats": [{"weight": "5", "pay": {"monthly": {"amount": 900, "taxed": "TRUE"}}}]}"#;
    let toml =
        "name = 2027\n[[seats]]\nweight = '5'\npay.monthly = { amount = 900, taxed = 'true' }";
    assert_eq!(parse::<Group>(Json, json).unwrap(), expected);
    assert_eq!(parse::<Group>(Toml, toml).unwrap(), expected);
}

#[test]
fn typographic_syntax_is_read_and_strings_keep_their_own() {
    for (format, text, name) in [
        (Json, "\u{feff}{“name”:\u{a0}“Ann’s”}", "Ann’s"),
        (Json, "{„name“: \"The “Mill”\"}", "The “Mill”"),
        (Toml, "# Ann's “group\nname\u{200b} = ‘Mill’", "Mill"),
        (Toml, "name = \"The “Mill”\"", "The “Mill”"),
    ] {
        assert_eq!(parse::<Group>(format, text).unwrap().name, name, "{text}");
    }
}

#[test]
fn errors_name_the_line_and_the_fault() {
    for (format, text, line, part) in [
        (Json, "{\n\"name\": \"A\",\n}", 3, "trailing comma"),
        (
            Json,
            "{\n// ours\n\"name\": \"A\"}",
            2,
            "JSON allows no comments",
        ),
        (
            Json,
            "{\"name\": \"A\",\n\"name\": \"B\"}",
            2,
            "duplicate key",
        ),
        (Json, "{\n\"name\": 1.000}", 2, "expected a string"),
        (
            Json,
            "{\"name\": \"A\", \"seats\": [{},\n{\"wieght\": 1}]}",
            2,
            "unknown field `wieght`",
        ),
        (Toml, "\nname = Mill", 2, "must be quoted"),
        (Toml, "name = \"C:\\data\"", 1, "escape"),
        (Toml, "name = 'A'\nname = 'B'", 2, "duplicate key `name`"),
        (Toml, "name = 'A'\nseats = 'Ann'", 2, "expected a sequence"),
        (
            Toml,
            "name = 'A'\n[[seats]]\n[[seats]]\nweight = 'five'",
            4,
            "(at seats.1.weight)",
        ),
    ] {
        let error = parse::<Group>(format, text).unwrap_err().to_string();
        assert!(
            error.starts_with(&format!("line {line}: ")) && error.contains(part),
            "{text}: {error}"
        );
    }
}

#[test]
fn a_syntax_error_does_not_quote_a_password() {
    let error = parse::<Group>(Toml, "name = smtps://ann:hunter2@example.org").unwrap_err();
    assert!(!format!("{error} {error:?}").contains("hunter2"));
}

#[test]
fn strings_are_cleaned_unless_they_must_stay_verbatim() {
    let text = r#"{"seats": [{"name": "Jo\u00adsé"}], "msg": {"signed": "a\u00adb"}}"#;
    let document = Document::parse(Json, text).unwrap().cleaned(&["msg"]);
    assert_eq!(document.value()["seats"][0]["name"], "José");
    assert_eq!(document.value()["msg"]["signed"], "a\u{ad}b");
}

#[test]
fn a_choice_may_be_in_any_case_and_inside_a_code_fence() {
    let read = parse::<Vec<Standing>>(Json, "```json\n[\"Observer \", \"core\"]\n```\n");
    assert_eq!(read, Ok(vec![Standing::Observer, Standing::Core]));
    assert!(parse::<Standing>(Json, "\"guest\"").is_err());
}

#[test]
fn an_email_address_is_found_in_any_member_name() {
    let check = |text: &str| {
        let checked = Document::parse(Json, text).unwrap().check_member_names();
        checked.map_err(|error| error.to_string())
    };
    for (text, path) in [
        (
            r#"{"seats":[{"name":"ann@example","holder":{"keys":{}}}]}"#,
            "seats.0.name",
        ),
        (
            r#"{"seat":{"name":"bikes@work.org","holder":{"group":{}}}}"#,
            "seat.name",
        ),
        (
            r#"{"actions":[{"change_seat":{"name":"a@example.org"}}]}"#,
            "actions.0.change_seat.name",
        ),
    ] {
        let error = check(text).unwrap_err();
        assert!(
            error.contains("names are public") && error.ends_with(&format!("(at {path})")),
            "{error}"
        );
    }
    for text in [
        r#"{"seat":{"name":"bikes@work","holder":{"group":{}}}}"#,
        r#"{"change_seat":{"name":"bikes@work"}}"#,
        r#"{"msg":{"name":"a@example.org","holder":{}}}"#,
        r#"{"name":"a@example.org"}"#,
    ] {
        assert_eq!(check(text), Ok(()), "{text}");
    }
}
