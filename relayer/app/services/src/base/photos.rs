//! Removes from a photo everything that says where it was taken, without decoding the picture.

use img_parts::jpeg::{Jpeg, markers};
use img_parts::{Bytes, DynImage, ImageEXIF};

use super::error::Error;

/// The EXIF tag that says how to turn the picture upright.
const ORIENTATION: u16 = 0x0112;
/// The brands of HEIF and AVIF files, whose metadata can't be removed here.
const UNSUPPORTED_BRANDS: [&[u8]; 6] = [b"heic", b"heix", b"hevc", b"mif1", b"msf1", b"avif"];
/// The first bytes of TIFF files and of most raw photos, which have the same problem.
const TIFF_STARTS: [&[u8]; 4] = [b"II*\0", b"MM\0*", b"II+\0", b"MM\0+"];
/// The PNG chunks that hold EXIF, XMP or other text.
const PNG_METADATA: [[u8; 4]; 4] = [*b"eXIf", *b"iTXt", *b"tEXt", *b"zTXt"];

/// A camera may name its own format first, and HEIF only among the compatible brands that follow.
fn has_unsupported_brand(file: &[u8]) -> bool {
    let Some((&[_, _, _, length, b'f', b't', b'y', b'p'], rest)) = file.split_first_chunk::<8>()
    else {
        return false;
    };
    let count = usize::from(length.max(12) - 8) / 4;
    let mut brands = rest.chunks(4).take(count);
    brands.any(|brand| UNSUPPORTED_BRANDS.contains(&brand))
}

/// Returns a JPEG, PNG or WebP file without its metadata, except for the orientation. Refuses a photo whose location
/// can't be removed. Other files are unchanged.
pub(crate) fn without_location(file: &[u8]) -> Result<Vec<u8>, Error> {
    let is_tiff = TIFF_STARTS.iter().any(|start| file.starts_with(start));
    if is_tiff || has_unsupported_brand(file) {
        return Err(Error::new(422, "photo-format"));
    }
    let parsed = DynImage::from_bytes(Bytes::copy_from_slice(file));
    let Some(mut image) = parsed.map_err(|_| Error::new(422, "photo-damaged"))? else {
        return Ok(file.to_vec());
    };
    let upright = image.exif().and_then(|exif| orientation(&exif));
    match &mut image {
        DynImage::Jpeg(jpeg) => return Ok(plain_jpeg(jpeg, upright)),
        DynImage::Png(png) => png
            .chunks_mut()
            .retain(|chunk| !PNG_METADATA.contains(&chunk.kind())),
        DynImage::WebP(webp) => webp.remove_chunks_by_id(*b"XMP "),
    }
    image.set_exif(upright.map(exif_with));
    Ok(image.encoder().bytes().to_vec())
}

fn plain_jpeg(jpeg: &mut Jpeg, upright: Option<u16>) -> Vec<u8> {
    jpeg.segments_mut()
        .retain(|segment| match segment.marker() {
            // These say how to read the colours.
            markers::APP0 | markers::APP14 => true,
            markers::APP2 => segment.contents().starts_with(b"ICC_PROFILE"),
            markers::APP1..=markers::APP15 | markers::COM => false,
            _ => true,
        });
    jpeg.set_exif(upright.map(exif_with));
    let mut file = jpeg.clone().encoder().bytes().to_vec();
    // Phones append a second picture or a video, each with a location of its own.
    file.truncate(end_of_picture(&file).unwrap_or(file.len()));
    file
}

/// Returns the position after a JPEG's first end marker.
fn end_of_picture(file: &[u8]) -> Option<usize> {
    let mut at = 0;
    loop {
        at += match *file.get(at..)? {
            [0xff, markers::EOI, ..] => return Some(at + 2),
            [0xff, 0xc0..=0xcf | 0xda..=0xfe, high, low, ..] => {
                2 + usize::from(u16::from_be_bytes([high, low]))
            }
            _ => 1,
        };
    }
}

/// Reads the orientation from the first directory of an EXIF block.
fn orientation(exif: &[u8]) -> Option<u16> {
    let is_big_endian = exif.starts_with(b"MM");
    let short = |at: usize| {
        let bytes = exif.get(at..at.checked_add(2)?)?.try_into().ok()?;
        Some(if is_big_endian {
            u16::from_be_bytes(bytes)
        } else {
            u16::from_le_bytes(bytes)
        })
    };
    // An EXIF block has at most 64 kB, so the low half of the directory's offset is all of it.
    let directory = usize::from(short(if is_big_endian { 6 } else { 4 })?);
    let mut entries = (0..usize::from(short(directory)?)).map(|index| directory + 2 + 12 * index);
    let entry = entries.find(|entry| short(*entry) == Some(ORIENTATION))?;
    short(entry + 8).filter(|value| (2..=8).contains(value))
}

/// Builds an EXIF block that has only an orientation.
fn exif_with(orientation: u16) -> Bytes {
    let parts: [&[u8]; 5] = [
        b"MM\0\x2a\0\0\0\x08\0\x01",
        &ORIENTATION.to_be_bytes(),
        b"\0\x03\0\0\0\x01",
        &orientation.to_be_bytes(),
        &[0; 6],
    ];
    parts.concat().into()
}
