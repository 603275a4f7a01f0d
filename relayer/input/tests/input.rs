//! Tests of each parser against the formats that people and their programs produce.

mod input {
    mod amounts;
    mod blt;
    mod documents;
    mod members;
    mod text;
}
