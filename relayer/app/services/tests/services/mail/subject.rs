//! The encoding of a mail's subject.

use folkmoot_mail::internal::subject_header;
use lettre::message::header::Headers;

#[test]
fn a_subject_that_looks_encoded_is_encoded() {
    let mut headers = Headers::new();
    headers.insert_raw(subject_header("=?utf-8?q?Hi?="));
    let expected = "Subject: =?utf-8?b?PT91dGYtOD9x?=\r\n =?utf-8?b?P0hpPz0=?=\r\n";
    assert_eq!(headers.to_string(), expected);
}
