//! Optional encryption of a backup, in the format that the `age` command reads.

use std::io::{BufRead, Read, Write};
use std::path::{Path, PathBuf};

use age::DecryptError;
use age::stream::StreamWriter;
use folkmoot_services::restore_code::{RestoreCode, RestoreKey};
use secrecy::SecretString;

use crate::BackupError;

/// How every age file starts.
const MAGIC: &[u8] = b"age-encryption.org/";
/// How a file starts that was encrypted to a restore code.
const COPY_HEADER: &[u8] = b"age-encryption.org/v1\n-> mlkem768x25519 ";
/// The cost of scrypt as a binary logarithm: 256 MiB, as for the `age` command.
const WORK_FACTOR: u8 = 18;
/// A file that asks for more than 4 GiB is refused.
const MAX_WORK_FACTOR: u8 = 22;

/// Who can read a new backup.
#[derive(Debug, Clone, Default)]
pub enum Encryption {
    /// Anybody who has the file. The keys in it stay encrypted.
    #[default]
    None,
    /// Anybody who knows this passphrase.
    Passphrase(SecretString),
    /// The holder of any of these age keys (`age1…`). The host then needs no secret to make a backup.
    Recipients(Vec<String>),
    /// The holder of a restore code.
    RestoreKey(RestoreKey),
}

/// The secret that opens a backup. It is ignored if the backup is not encrypted.
#[derive(Debug, Clone, Default)]
pub enum Decryption {
    /// An encrypted backup is refused.
    #[default]
    None,
    /// As given to [`Encryption::Passphrase`].
    Passphrase(SecretString),
    /// A file of age private keys, as `age-keygen` writes it.
    IdentityFile(PathBuf),
    /// Opens an off-site copy.
    RestoreCode(Box<RestoreCode>),
}

/// Whether a file is an off-site copy. One that can't be read isn't.
pub fn needs_restore_code(file: &Path) -> bool {
    let mut start = [0; COPY_HEADER.len()];
    let read = std::fs::File::open(file).and_then(|mut file| file.read_exact(&mut start));
    read.is_ok() && start == COPY_HEADER
}

impl Encryption {
    pub(crate) fn encryptor(&self) -> Result<Option<age::Encryptor>, BackupError> {
        let recipients: Vec<Box<dyn age::Recipient>> = match self {
            Self::None => return Ok(None),
            Self::Passphrase(passphrase) => {
                let mut recipient = age::scrypt::Recipient::new(passphrase.clone());
                recipient.set_work_factor(WORK_FACTOR);
                vec![Box::new(recipient)]
            }
            Self::Recipients(keys) => keys
                .iter()
                .map(|key| recipient(key))
                .collect::<Result<_, _>>()?,
            Self::RestoreKey(key) => {
                let key = key.recipient.parse::<age::pq::Recipient>();
                vec![Box::new(key.map_err(BackupError::Recipient)?)]
            }
        };
        let recipients = recipients.iter().map(AsRef::as_ref);
        Ok(Some(age::Encryptor::with_recipients(recipients)?))
    }
}

/// The error does not quote the text, which may be a private key given by mistake.
#[expect(deprecated, reason = "`age-keygen` makes X25519 keys by default")]
fn recipient(key: &str) -> Result<Box<dyn age::Recipient>, BackupError> {
    let key: age::x25519::Recipient = key.parse().map_err(BackupError::Recipient)?;
    Ok(Box::new(key))
}

/// Lets `write` fill `output`, through the encryptor if there is one.
pub(crate) fn encrypt(
    encryptor: Option<age::Encryptor>,
    output: &mut impl Write,
    write: impl FnOnce(&mut dyn Write) -> std::io::Result<()>,
) -> std::io::Result<()> {
    let Some(encryptor) = encryptor else {
        return write(output);
    };
    let mut stream: StreamWriter<_> = encryptor.wrap_output(output)?;
    write(&mut stream)?;
    stream.finish().map(drop)
}

impl Decryption {
    /// Returns the plaintext of `input`.
    pub(crate) fn open<'r>(
        &self,
        mut input: impl BufRead + 'r,
    ) -> Result<Box<dyn Read + 'r>, BackupError> {
        if !input
            .fill_buf()
            .map_err(BackupError::damaged)?
            .starts_with(MAGIC)
        {
            return Ok(Box::new(input));
        }
        let identities: Vec<Box<dyn age::Identity + Send + Sync>> = match self {
            Self::None => return Err(BackupError::Encrypted),
            Self::Passphrase(passphrase) => {
                let mut identity = age::scrypt::Identity::new(passphrase.clone());
                identity.set_max_work_factor(MAX_WORK_FACTOR);
                vec![Box::new(identity)]
            }
            Self::RestoreCode(code) => vec![Box::new(code.identity())],
            Self::IdentityFile(path) => {
                let file = std::fs::File::open(path).map(std::io::BufReader::new);
                let file = file
                    .and_then(age::IdentityFile::from_buffer)
                    .map_err(BackupError::io(path))?;
                file.into_identities()
                    .map_err(|_| BackupError::WrongBackupKey)?
            }
        };
        let stream = age::Decryptor::new_buffered(input).and_then(|decryptor| {
            decryptor.decrypt(identities.iter().map(|identity| &**identity as _))
        });
        match stream {
            Ok(stream) => Ok(Box::new(stream)),
            Err(
                DecryptError::DecryptionFailed
                | DecryptError::KeyDecryptionFailed
                | DecryptError::NoMatchingKeys,
            ) => Err(match self {
                Self::RestoreCode(code) => BackupError::WrongRestoreCode(code.key(0).ending),
                _ => BackupError::WrongBackupKey,
            }),
            Err(error) => Err(BackupError::damaged(error)),
        }
    }
}
