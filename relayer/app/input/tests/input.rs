//! Tests of each parser against the formats that people and their programs produce.
#![cfg(test)]

mod input {
    mod amounts;
    mod blt;
    mod documents;
    mod exports;
    mod member_details;
    mod member_questions;
    mod member_rows;
    mod members;
    mod statement_answers;
    mod statement_evidence;
    mod statement_formats;
    mod statements;
    mod text;
    mod workbooks;
}
