//! Writes and reads the backup file.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::path::Path;

use flate2::Compression;
use flate2::bufread::GzDecoder;
use flate2::write::GzEncoder;
use sha2::{Digest, Sha256};
use tempfile::NamedTempFile;

use crate::encryption::encrypt;
use crate::files::{self, WorkFolder};
use crate::manifest::MANIFEST;
use crate::{BackupError, Decryption, Entry, Manifest};

const GZIP_MAGIC: &[u8] = &[0x1f, 0x8b];
/// Room for tens of thousands of keys.
const MAX_MANIFEST_BYTES: u64 = 16_000_000;

/// Packs the manifest's files from `folder`. `file` appears only once it is complete and on disk, and has been read
/// again unless it is encrypted. Returns its size.
pub(crate) fn write(
    manifest: &Manifest,
    folder: &Path,
    file: &Path,
    encryptor: Option<age::Encryptor>,
) -> Result<u64, BackupError> {
    let (failed, work) = (BackupError::io(file), WorkFolder::new(files::parent(file))?);
    let mut partial = NamedTempFile::new_in(work.path()).map_err(failed)?;
    let is_encrypted = encryptor.is_some();
    encrypt(encryptor, partial.as_file_mut(), |output| {
        pack(manifest, folder, output)
    })
    .map_err(failed)?;
    partial.as_file().sync_all().map_err(failed)?;
    if !is_encrypted {
        verify(partial.path())?;
    }
    let complete = partial
        .persist_noclobber(file)
        .map_err(|error| match error.error.kind() {
            io::ErrorKind::AlreadyExists => BackupError::Exists(file.to_owned()),
            _ => failed(error.error),
        })?;
    files::sync_folder(files::parent(file))?;
    Ok(complete.metadata().map_err(failed)?.len())
}

fn pack(manifest: &Manifest, folder: &Path, output: &mut dyn Write) -> io::Result<()> {
    let mut tar = tar::Builder::new(GzEncoder::new(output, Compression::fast()));
    let mut append = |name: &str, bytes: u64, content: &mut dyn Read| {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes);
        header.set_mode(0o600);
        header.set_mtime(manifest.created_at);
        tar.append_data(&mut header, name, content)
    };
    let json = serde_json::to_vec_pretty(manifest)?;
    append(MANIFEST, json.len() as u64, &mut json.as_slice())?;
    for entry in &manifest.files {
        append(
            &entry.name,
            entry.bytes,
            &mut File::open(folder.join(&entry.name))?,
        )?;
    }
    tar.into_inner()?.finish().map(drop)
}

/// Unpacks a backup into `folder`. Succeeds only if it holds exactly the manifest's files, with their checksums.
pub fn read(file: &Path, decryption: &Decryption, folder: &Path) -> Result<Manifest, BackupError> {
    read_entries(file, decryption, |name, content| {
        extract(content, &folder.join(name))?;
        Entry::measure(folder, name)
    })
}

/// Checks an unencrypted backup as [`read`] does, without writing anything.
pub(crate) fn verify(file: &Path) -> Result<Manifest, BackupError> {
    read_entries(file, &Decryption::None, |name, content| {
        let mut hash = Sha256::new();
        Ok(Entry {
            name: name.to_owned(),
            bytes: io::copy(content, &mut hash).map_err(BackupError::damaged)?,
            sha256: hex::encode(hash.finalize()),
        })
    })
}

/// `consume` takes each file's name and content, and measures it.
fn read_entries(
    file: &Path,
    decryption: &Decryption,
    consume: impl Fn(&str, &mut dyn Read) -> Result<Entry, BackupError>,
) -> Result<Manifest, BackupError> {
    let mut input = File::open(file)
        .map(BufReader::new)
        .map_err(BackupError::io(file))?;
    input.fill_buf().map_err(BackupError::io(file))?;
    let mut plain = BufReader::new(decryption.open(input)?);
    let start = plain.fill_buf().map_err(BackupError::damaged)?;
    let is_compressed = start.starts_with(GZIP_MAGIC);
    // Some browsers decompress a download. A tar file begins with the name of its first entry.
    if !is_compressed && !start.starts_with(MANIFEST.as_bytes()) {
        return Err(BackupError::NotABackup(file.to_owned()));
    }
    let unpacked: Box<dyn Read + '_> = if is_compressed {
        Box::new(GzDecoder::new(plain))
    } else {
        Box::new(plain)
    };
    let mut tar = tar::Archive::new(unpacked);
    let mut entries = tar.entries().map_err(BackupError::damaged)?;
    let mut next = || entries.next().transpose().map_err(BackupError::damaged);
    let first = next()?.filter(|first| *first.path_bytes() == *MANIFEST.as_bytes());
    let first = first.ok_or_else(|| BackupError::NotABackup(file.to_owned()))?;
    let mut json = Vec::new();
    first
        .take(MAX_MANIFEST_BYTES)
        .read_to_end(&mut json)
        .map_err(BackupError::damaged)?;
    let manifest = Manifest::parse(&json)?;
    for expected in &manifest.files {
        let name = &expected.name;
        let found = next()?.filter(|found| *found.path_bytes() == *name.as_bytes());
        let found = found.ok_or_else(|| BackupError::damaged(format!("{name} is missing")))?;
        if consume(name, &mut found.take(expected.bytes))? != *expected {
            return Err(BackupError::damaged(format!(
                "{name} does not match its checksum"
            )));
        }
    }
    if next()?.is_some() {
        return Err(BackupError::damaged(
            "it holds a file that its manifest does not list",
        ));
    }
    // Gzip's own checksum, which also covers the manifest, is checked at the end of the stream.
    io::copy(&mut tar.into_inner(), &mut io::sink()).map_err(BackupError::damaged)?;
    Ok(manifest)
}

/// Unlike [`io::copy`], distinguishes a damaged backup from a full disk.
fn extract(content: impl Read, path: &Path) -> Result<(), BackupError> {
    let (mut content, mut file) = (
        BufReader::with_capacity(1 << 16, content),
        files::create(path)?,
    );
    loop {
        let chunk = content.fill_buf().map_err(BackupError::damaged)?;
        if chunk.is_empty() {
            return file.sync_all().map_err(BackupError::io(path));
        }
        file.write_all(chunk).map_err(BackupError::io(path))?;
        let read = chunk.len();
        content.consume(read);
    }
}
