//! Writes and uploads a group's archive without holding it in memory.

use std::fs::File;
use std::io::{self, Cursor, Read, Write};
use std::path::Path;
use std::pin::Pin;
use std::task::{Context, Poll};

use bytes::Bytes;
use folkmoot_private_files as private_files;
use http_body::Frame;
use tempfile::NamedTempFile;

use crate::CliError;

const CHUNK_BYTES: usize = 256 * 1024;

/// A file that only its owner can read, and that appears under its name once it is complete.
pub struct NewArchive<'a> {
    path: &'a Path,
    partial: NamedTempFile,
}

impl<'a> NewArchive<'a> {
    pub fn create(path: &'a Path) -> Result<Self, CliError> {
        if path.exists() {
            let path = path.display();
            return Err(CliError::refused(format!("{path} already exists")));
        }
        let folder = private_files::parent(path);
        if !folder.is_dir() {
            let folder = folder.display();
            return Err(CliError::refused(format!("there is no folder {folder}")));
        }
        let partial = NamedTempFile::new_in(folder).map_err(CliError::file(path))?;
        Ok(Self { path, partial })
    }

    pub fn write(&mut self, chunk: &[u8]) -> Result<(), CliError> {
        self.partial
            .write_all(chunk)
            .map_err(CliError::file(self.path))
    }

    pub fn as_file(&self) -> &File {
        self.partial.as_file()
    }

    pub fn finish(self) -> Result<(), CliError> {
        let Self { path, partial } = self;
        let persist = || -> io::Result<()> {
            partial.as_file().sync_all()?;
            partial.persist_noclobber(path)?;
            private_files::sync_folder(private_files::parent(path))
        };
        persist().map_err(CliError::file(path))
    }
}

/// Returns the body of a request to import the archive in a file.
pub fn import_body(path: &Path, allow_missing: bool) -> Result<reqwest::Body, CliError> {
    let file = File::open(path).map_err(CliError::file(path))?;
    let start = format!(r#"{{"allow_missing":{allow_missing},"archive":"#);
    let json = Cursor::new(start).chain(file).chain(Cursor::new("}"));
    Ok(reqwest::Body::wrap(ReaderBody(json)))
}

/// Its reads block, which is harmless while a command waits for one request.
struct ReaderBody<R>(R);

impl<R: Read + Unpin> http_body::Body for ReaderBody<R> {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(
        self: Pin<&mut Self>,
        _: &mut Context<'_>,
    ) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        let mut chunk = vec![0; CHUNK_BYTES];
        let length = self.get_mut().0.read(&mut chunk)?;
        chunk.truncate(length);
        Poll::Ready((length > 0).then(|| Ok(Frame::data(Bytes::from(chunk)))))
    }
}
