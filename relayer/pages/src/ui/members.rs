//! Members, pasted from a spreadsheet.

use folkmoot_api::limits::{MAX_NAME, MAX_SEATS_A_MESSAGE};
use folkmoot_api::msg::{SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_rules::check_line;
use folkmoot_words::say;

use super::{Control, Form};
use crate::visit::Visit;

impl Form<'_> {
    /// A name and a wallet on each line. What is wrong is said of each row.
    pub(crate) fn members(&mut self) -> Option<Vec<SeatSpec>> {
        let (visit, words) = (self.visit, &self.visit.words);
        self.field("members", Control::Area, |text| {
            let rows: Vec<(usize, &str)> = (1..)
                .zip(text.lines().map(str::trim))
                .filter(|(_, line)| !line.is_empty())
                .collect();
            if rows.len() > MAX_SEATS_A_MESSAGE {
                return Err(say!(
                    words,
                    "fault-rows",
                    limit = MAX_SEATS_A_MESSAGE,
                    count = rows.len()
                ));
            }
            let (mut seats, mut faults) = (Vec::<(usize, SeatSpec)>::new(), Vec::new());
            for (row, line) in rows {
                let seat = seat(visit, line).and_then(|seat| {
                    match seats.iter().find(|(_, other)| other.holder == seat.holder) {
                        Some((first, _)) => Err(say!(words, "fault-twice", row = first)),
                        None => Ok(seat),
                    }
                });
                match seat {
                    Ok(seat) => seats.push((row, seat)),
                    Err(fault) => faults.push(say!(
                        words,
                        "fault-in-row",
                        row = row,
                        line = words.quoted(&line.replace('\t', " ")),
                        fault = fault
                    )),
                }
            }
            if faults.is_empty() {
                Ok(seats.into_iter().map(|(_, seat)| seat).collect())
            } else {
                Err(faults.join("\n"))
            }
        })
    }
}

fn seat(visit: &Visit, line: &str) -> Result<SeatSpec, String> {
    const BETWEEN: [char; 5] = ['\t', ',', ';', ' ', '"'];
    let (name, wallet) = line
        .trim_end_matches(BETWEEN)
        .rsplit_once(BETWEEN)
        .unwrap_or_default();
    let name = name.trim_matches(BETWEEN).replace('\t', " ");
    if name.is_empty() || name.len() > MAX_NAME || check_line("name", &name).is_err() {
        return Err(say!(visit.words, "fault-row", limit = MAX_NAME));
    }
    Ok(SeatSpec {
        name,
        holder: Holder::person(vec![visit.read_wallet(wallet)?]),
        standing: Standing::Core,
        weight: None,
    })
}
