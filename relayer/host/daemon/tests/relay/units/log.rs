//! The log's format and filter.

use std::io::Write;

use folkmoot_daemon::log::{LogFormat, OneLine, filter};

#[test]
fn an_entry_of_the_log_is_one_line() {
    let mut written = Vec::new();
    let entry = b"WARN refused error=no\nINFO paid\r!\n";
    OneLine(&mut written).write_all(entry).unwrap();
    assert_eq!(written, b"WARN refused error=no\\nINFO paid\\n!\n");
}

#[test]
fn an_invalid_format_or_filter_is_reported() {
    assert_eq!("json".parse(), Ok(LogFormat::Json));
    let error = "xml".parse::<LogFormat>().unwrap_err();
    assert_eq!(
        error.to_string(),
        "log format xml is unknown: use text or json"
    );
    assert!(filter("warn,folkmoot=info").is_ok());
    let error = filter("folkmoot=chatty").unwrap_err().to_string();
    assert!(
        error.starts_with("log filter folkmoot=chatty can't be read"),
        "{error}"
    );
}
