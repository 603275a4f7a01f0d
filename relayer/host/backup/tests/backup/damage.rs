//! Files that must not be restored.

use std::fs::{self, File};
use std::io::Read;

use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use folkmoot_backup::RestoreOptions;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::site::{PASSPHRASE, Site, has, with_passphrase};

type Entries = Vec<(String, Vec<u8>)>;

/// Rewrites the backup `b` as `changed`, with a valid gzip checksum, and returns the error of restoring it.
async fn refused_after(site: &Site, change: impl FnOnce(&mut Value, &mut Entries)) -> String {
    let mut original = tar::Archive::new(GzDecoder::new(File::open(site.at("b")).unwrap()));
    let mut entries = Entries::new();
    for entry in original.entries().unwrap() {
        let (mut entry, mut bytes) = (entry.unwrap(), Vec::new());
        entry.read_to_end(&mut bytes).unwrap();
        entries.push((entry.path().unwrap().display().to_string(), bytes));
    }
    let (name, manifest) = entries.remove(0);
    let mut manifest = serde_json::from_slice(&manifest).unwrap();
    change(&mut manifest, &mut entries);
    entries.insert(0, (name, manifest.to_string().into_bytes()));
    let file = File::create(site.at("changed")).unwrap();
    let mut changed = tar::Builder::new(GzEncoder::new(file, Compression::fast()));
    for (name, bytes) in entries {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        changed
            .append_data(&mut header, name, bytes.as_slice())
            .unwrap();
    }
    changed.into_inner().unwrap().finish().unwrap();
    site.refuses("changed", "new", RestoreOptions::default())
        .await
}

#[tokio::test]
async fn an_archive_that_differs_from_its_manifest_is_refused() {
    let site = Site::new().await;
    site.backup("b").await.unwrap();
    let error = refused_after(&site, |_, files| files[0].1[200] ^= 1).await;
    has(&error, "folkmoot.pages.sqlite does not match its checksum");
    let error = refused_after(&site, |_, files| drop(files.pop())).await;
    has(&error, "chain.sqlite is missing");
    let error = refused_after(&site, |_, files| files.push(("extra".to_owned(), vec![]))).await;
    has(&error, "does not list");
    let error = refused_after(&site, |manifest, _| manifest["chain_height"] = json!(10)).await;
    has(&error, "height");
    let error = refused_after(&site, |manifest, _| *manifest = json!({ "format": 3 })).await;
    has(&error, "format 3, and this release reads formats up to 2");
    for name in ["../outside", "keys/../../outside", "/outside", "passphrase"] {
        let error = refused_after(&site, |manifest, _| {
            manifest["files"][0]["name"] = json!(name)
        })
        .await;
        has(&error, "is not a file of a home folder");
    }
    let error = refused_after(&site, |manifest, files| {
        files[0].1[4096..8192].fill(0xff);
        manifest["files"][0]["sha256"] = json!(hex::encode(Sha256::digest(&files[0].1)));
    });
    has(&error.await, "database");
}

#[tokio::test]
async fn a_truncated_or_foreign_file_is_refused() {
    let site = Site::new().await;
    site.backup("b").await.unwrap();
    let whole = fs::read(site.at("b")).unwrap();
    for (bytes, expected) in [
        (&whole[..whole.len() - 1], "damaged or incomplete"),
        (&whole[..whole.len() / 2], "damaged or incomplete"),
        (&whole[..20], "damaged or incomplete"),
        (b"", "was not made by `folkmoot backup`"),
        (b"my minutes", "was not made by `folkmoot backup`"),
    ] {
        fs::write(site.at("changed"), bytes).unwrap();
        has(
            &site
                .refuses("changed", "new", RestoreOptions::default())
                .await,
            expected,
        );
    }

    // A backup that was only decompressed is still whole.
    let mut decompressed = Vec::new();
    GzDecoder::new(whole.as_slice())
        .read_to_end(&mut decompressed)
        .unwrap();
    fs::write(site.at("b.tar"), decompressed).unwrap();
    site.restore("b.tar", "new", with_passphrase(PASSPHRASE))
        .await
        .unwrap();
}
