//! A pass as a `.pkpass` file: a ZIP of `pass.json`, icons, a manifest of their SHA-1 hashes, and its signature.

use std::io::{Cursor, Write};

use aws_lc_rs::digest::{SHA1_FOR_LEGACY_USE_ONLY, digest};
use booking::orders::TicketPlace;
use serde_json::{Value, json};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use super::{Signer, signature};
use crate::hex::hex;
use crate::wallets::face::Face;
use crate::wallets::{serial_text, without_nulls};

/// Wallet refuses a pass without an icon. It appears on the lock screen and in Mail.
const ICONS: [(&str, &[u8]); 2] =
    [("icon.png", include_bytes!("icon.png")), ("icon@3x.png", include_bytes!("icon@3x.png"))];

fn field(key: &str, label: &str, value: &str) -> Value {
    json!({ "key": key, "label": label, "value": value })
}

/// A field whose new value appears on the lock screen.
fn announced(key: &str, label: &str, value: &str) -> Value {
    json!({ "key": key, "label": label, "value": value, "changeMessage": "%@" })
}

fn fields(face: &Face) -> Value {
    let (words, house, details) = (face.words, &face.house, &face.house.showtime.details);
    // As text: Wallet would write a date in the language and time zone of the phone.
    let moment = words.moment_of(details.starts_at_ms, &details.zone);
    let mut auxiliary = Vec::new();
    let mut back = vec![field("venue", words.venue, format!("{}\n{}", face.venue, face.address).trim_end())];
    if let Some(admits) = &face.admits {
        let label = if matches!(admits.place, TicketPlace::Seat(_)) { words.seat } else { words.area };
        let place = words.seat_of(house.signs(admits.place)).unwrap_or_else(|| house.label(admits.place));
        auxiliary.push(announced("place", label, &place));
        auxiliary.extend(house.entrance(admits.place).map(|entrance| field("entrance", words.entrance, &entrance)));
        back.push(field("kind", words.ticket, &admits.kind));
    } else {
        auxiliary.push(announced("place", words.notice, words.void));
    }
    // The front cuts long texts short.
    back.extend(face.notice.map(|notice| field("notice", words.notice, notice)));
    back.push(field("number", words.number, &face.serial.ticket.to_string()));
    json!({
        "primaryFields": [field("event", &face.venue, house.title())],
        "secondaryFields": [announced("date", words.when, face.notice.unwrap_or(&moment))],
        "auxiliaryFields": auxiliary,
        "backFields": back,
    })
}

fn pass(signer: &Signer, face: &Face, service: Option<&str>) -> Value {
    let (serial, (red, green, blue)) = (serial_text(face.serial), face.color);
    let is_light = 299 * u32::from(red) + 587 * u32::from(green) + 114 * u32::from(blue) > 140_000;
    let ink = if is_light { "rgb(0, 0, 0)" } else { "rgb(255, 255, 255)" };
    let barcode =
        |code: &str| json!([{ "format": "PKBarcodeFormatQR", "message": code, "messageEncoding": "iso-8859-1" }]);
    without_nulls(json!({
        "formatVersion": 1,
        "passTypeIdentifier": signer.pass_type,
        "teamIdentifier": signer.team,
        "serialNumber": serial,
        "webServiceURL": service,
        "authenticationToken": service.map(|_| signer.token(&serial)),
        "organizationName": face.organizer,
        "logoText": face.organizer,
        "description": format!("{}: {}", face.words.ticket, face.house.title()),
        "groupingIdentifier": face.house.showtime.id.to_string(),
        "backgroundColor": format!("rgb({red}, {green}, {blue})"),
        "foregroundColor": ink,
        "labelColor": ink,
        "relevantDate": face.admits.as_ref().and_then(|_| face.starts_at()),
        "voided": face.admits.is_none(),
        "barcodes": face.admits.as_ref().map(|admits| barcode(&admits.code)),
        "eventTicket": fields(face),
    }))
}

/// `service` is the URL at which devices ask for updates.
pub(super) fn write(signer: &Signer, face: &Face, service: Option<&str>, now_ms: u64) -> Option<Vec<u8>> {
    let pass = pass(signer, face, service).to_string();
    let mut files = vec![("pass.json", pass.as_bytes())];
    files.extend(ICONS);
    let hashes = files.iter().map(|(name, bytes)| (*name, hex(digest(&SHA1_FOR_LEGACY_USE_ONLY, bytes).as_ref())));
    let manifest = hashes.collect::<Value>().to_string();
    let signature = signature::sign(signer, manifest.as_bytes(), now_ms)?;
    files.extend([("manifest.json", manifest.as_bytes()), ("signature", &signature)]);
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(name, SimpleFileOptions::DEFAULT.compression_method(CompressionMethod::Stored)).ok()?;
        zip.write_all(bytes).ok()?;
    }
    Some(zip.finish().ok()?.into_inner())
}
