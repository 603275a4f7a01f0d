//! The cost of a large run of direct debits, and of a file with too many rows.

use std::io::{Cursor, Write};

use serde_json::json;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::club::Bookkeeper;
use super::{PAGES, ROUNDS, cpu_time, view};
use crate::common::{Failure, compare_medians, say};

pub async fn measure(dues: [usize; 2], most_rows: usize) -> Result<(), Failure> {
    let mut clubs = Vec::new();
    let mut recording = [Vec::new(), Vec::new()];
    let mut mailing = recording.clone();
    for (place, count) in dues.into_iter().enumerate() {
        let mut club = Box::pin(Bookkeeper::found()).await?;
        let mut result = Ok(());
        recording[place]
            .push(cpu_time(async { result = Box::pin(club.collect_dues(count)).await }).await?);
        result?;
        mailing[place].push(cpu_time(club.send_mail()).await?);
        say(&format!("after {count} dues: {}", club.check().await?));
        clubs.push(club);
    }
    compare_medians("Importing and recording, once", recording);
    compare_medians("  its round of mail", mailing);
    for (label, page) in PAGES {
        let mut samples = [Vec::new(), Vec::new()];
        for _ in 0..ROUNDS {
            for (club, samples) in clubs.iter_mut().zip(&mut samples) {
                samples.push(view(club, page).await?);
            }
        }
        compare_medians(label, samples);
    }
    for rows in [2_500, 10_000, most_rows] {
        let body = json!({ "content": cosmwasm_std::to_base64(zipped(rows)?) });
        let mut refusal = None;
        let time = cpu_time(async { refusal = clubs[0].post("books/statement", body).await.err() })
            .await?;
        let refusal = refusal.ok_or("a long file was accepted")?;
        if !refusal.to_string().contains(" rows, and ") {
            return Err(refusal);
        }
        say(&format!(
            "Refusing a zipped file of {rows} rows: {time:.0} ms"
        ));
    }
    Ok(())
}

fn zipped(rows: usize) -> Result<Vec<u8>, Failure> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    archive.start_file("statement.csv", SimpleFileOptions::default())?;
    archive.write_all(b"Date,Description,Amount\n")?;
    archive.write_all("2024-12-21,Account fee,-4.50\n".repeat(rows).as_bytes())?;
    Ok(archive.finish()?.into_inner())
}
