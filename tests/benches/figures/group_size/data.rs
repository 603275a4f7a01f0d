//! Repeatable, varied names and texts.

use crate::common::pick;

const GIVEN: &str = "Ada Amara Andrés Astrid Bo Camille Chen Dmitri Efua Élodie Farid Grace Hana Ingrid Isabel Jamal \
    Jürgen Kenji Leila Lucía Mateo Maya Nadia Noor Olu Oscar Priya Quentin Rosa Sven Tariq Uma Víctor Wanjiru Ximena \
    Yusuf Zoë";
const STEMS: &str = "Abel Ash Berg Black Brook Castel Dal Eck Fair Fern Gold Green Hart Holm Iver Kings Lind Marsh \
    Moor Núñ North Oak Öster Park Quill Ros Sand Stein Thorn Vale West Wolf";
const ENDINGS: &str =
    "ez son ford wood ley ström ani ova berg ton field ini sen well mann ski by ard";
const WORDS: &str = "apples bakery board budget cheese cooling delivery discount dues evening farmers flour garden \
    harvest hours insurance kitchen lease lighting market members newsletter opening orders organic packaging prices \
    recycling repair roof Saturday shelves shifts solar spring storage suppliers training van volunteers winter the \
    for our with and more new less before after should could we";

fn word(list: &'static str, nth: usize, salt: u64) -> &'static str {
    let words: Vec<_> = list.split(' ').collect();
    words[pick(nth, salt, words.len())]
}

/// There are about 21,000 different names, so a large group has namesakes.
pub fn name(nth: usize) -> String {
    let given = word(GIVEN, nth, 1);
    format!("{given} {}{}", word(STEMS, nth, 2), word(ENDINGS, nth, 3))
}

fn words(nth: usize, salt: u64, count: usize) -> String {
    let words = (0..count).map(|place| word(WORDS, nth * 1_000 + place, salt));
    let mut text = words.collect::<Vec<_>>().join(" ");
    text[..1].make_ascii_uppercase();
    text
}

pub fn title(nth: usize) -> String {
    words(nth, 4, 3 + pick(nth, 5, 6))
}

/// Returns one sentence, for a reason or a comment.
pub fn sentence(nth: usize) -> String {
    format!("{}.", words(nth, 6, 5 + pick(nth, 7, 30)))
}

/// Returns up to 20 sentences, for a proposal.
pub fn text(nth: usize) -> String {
    let sentences = (0..=pick(nth, 8, 20)).map(|place| sentence(nth * 20 + place));
    sentences.collect::<Vec<_>>().join(" ")
}

/// Returns the name from which a member's key is derived. Members are numbered like their seats, from 1.
pub fn key_name(member: usize) -> String {
    format!("member {member}")
}
