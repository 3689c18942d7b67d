//! Builds a `.pkpass` file: a ZIP of `pass.json`, icons, a manifest of their SHA-1 hashes, and the manifest's
//! signature.

use std::io::{Cursor, Write};

use aws_lc_rs::digest::{SHA1_FOR_LEGACY_USE_ONLY, digest};
use booking::selling::orders::TicketPlace;
use serde_json::{Value, json};
use zip::result::ZipError;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use super::{PassContent, PassError, SigningIdentity, WebService, serial_text, signature, without_nulls};

/// Wallet rejects a pass without an icon. The icon appears on the lock screen and in Mail.
const ICONS: [(&str, &[u8]); 2] =
    [("icon.png", include_bytes!("icon.png")), ("icon@3x.png", include_bytes!("icon@3x.png"))];

fn field(key: &str, label: &str, value: &str) -> Value {
    json!({ "key": key, "label": label, "value": value })
}

/// A field whose new value is shown on the lock screen when it changes.
fn notifying_field(key: &str, label: &str, value: &str) -> Value {
    json!({ "key": key, "label": label, "value": value, "changeMessage": "%@" })
}

fn fields(content: &PassContent) -> Value {
    let (formatter, showtime_view, details) =
        (content.formatter, &content.showtime_view, &content.showtime_view.showtime.details);
    // Format the date here, because Wallet would use the phone's language and time zone.
    let date_time = formatter.format_showtime(details);
    let mut auxiliary = Vec::new();
    let mut back = vec![field(
        "venue",
        formatter.texts.wallet.venue,
        format!("{}\n{}", content.venue, content.address).trim_end(),
    )];
    if let Some(admission) = &content.admission {
        let label =
            if matches!(admission.place, TicketPlace::Seat(_)) { formatter.texts.seat } else { formatter.texts.area };
        let place = formatter
            .format_seat(showtime_view.seat_label_parts(admission.place))
            .unwrap_or_else(|| showtime_view.label(admission.place));
        auxiliary.push(notifying_field("place", label, &place));
        auxiliary.extend(
            showtime_view
                .entrance(admission.place)
                .map(|entrance| field("entrance", formatter.texts.entrance, &entrance)),
        );
        auxiliary.extend(admission.name.iter().map(|name| field("name", formatter.texts.holder, name)));
        back.push(field("kind", formatter.texts.ticket, &admission.kind));
    } else {
        auxiliary.push(notifying_field("place", formatter.texts.wallet.notice, formatter.texts.wallet.void));
    }
    // Repeat the notice on the back, because the front truncates long texts.
    back.extend(content.notice.map(|notice| field("notice", formatter.texts.wallet.notice, notice)));
    back.push(field("number", formatter.texts.ticket_number, &content.ticket_number.to_string()));
    let card = &formatter.texts.card;
    let heading = |is_pass| if is_pass { card.pass_heading } else { card.heading };
    let header = content.package.iter().map(|season| field("package", heading(season.is_pass), &season.name));
    without_nulls(json!({
        "headerFields": content.package.as_ref().map(|_| header.collect::<Vec<_>>()),
        "primaryFields": [field("event", &content.venue, showtime_view.title())],
        "secondaryFields": [notifying_field("date", formatter.texts.wallet.date, content.notice.unwrap_or(&date_time))],
        "auxiliaryFields": auxiliary,
        "backFields": back,
    }))
}

fn pass_json(identity: &SigningIdentity, content: &PassContent, service: Option<&WebService>) -> Value {
    let (serial, (red, green, blue)) = (serial_text(content.serial), content.color);
    let is_light = 299 * u32::from(red) + 587 * u32::from(green) + 114 * u32::from(blue) > 140_000;
    let text_color = if is_light { "rgb(0, 0, 0)" } else { "rgb(255, 255, 255)" };
    let barcode =
        |code: &str| json!([{ "format": "PKBarcodeFormatQR", "message": code, "messageEncoding": "iso-8859-1" }]);
    // Wallet hides a pass after its one `relevantDate`, so a card lists all its dates instead.
    let season = content.package.as_ref().filter(|season| content.admission.is_some() && !season.starts.is_empty());
    without_nulls(json!({
        "formatVersion": 1,
        "passTypeIdentifier": identity.pass_type,
        "teamIdentifier": identity.team,
        "serialNumber": serial,
        "webServiceURL": service.map(|service| &service.url),
        "authenticationToken": service.map(|service| &service.token),
        "organizationName": content.organizer,
        "logoText": content.organizer,
        "description": format!("{}: {}", content.formatter.texts.ticket, content.showtime_view.title()),
        "groupingIdentifier": content.package.as_ref().map_or_else(|| content.showtime_view.showtime.id.to_string(), |season| season.name.clone()),
        "backgroundColor": format!("rgb({red}, {green}, {blue})"),
        "foregroundColor": text_color,
        "labelColor": text_color,
        "relevantDate": content.starts_at().filter(|_| content.admission.is_some() && content.package.is_none()),
        "relevantDates": season.map(|season| season.starts.iter().map(|date| json!({ "date": date })).collect::<Value>()),
        "voided": content.admission.is_none(),
        "barcodes": content.admission.as_ref().map(|admission| barcode(&admission.code)),
        "eventTicket": fields(content),
    }))
}

/// Builds a `.pkpass` file. Without a `service`, the pass is never updated.
pub fn build(
    identity: &SigningIdentity,
    content: &PassContent,
    service: Option<&WebService>,
    now_ms: u64,
) -> Result<Vec<u8>, PassError> {
    let pass = pass_json(identity, content, service).to_string();
    let mut files = vec![("pass.json", pass.as_bytes())];
    files.extend(ICONS);
    let hashes = files.iter().map(|(name, bytes)| (*name, hex::encode(digest(&SHA1_FOR_LEGACY_USE_ONLY, bytes))));
    let manifest = hashes.collect::<Value>().to_string();
    let signature = signature::sign(identity, manifest.as_bytes(), now_ms)?;
    files.extend([("manifest.json", manifest.as_bytes()), ("signature", &signature)]);
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(name, SimpleFileOptions::DEFAULT.compression_method(CompressionMethod::Stored))?;
        zip.write_all(bytes).map_err(ZipError::Io)?;
    }
    Ok(zip.finish()?.into_inner())
}
