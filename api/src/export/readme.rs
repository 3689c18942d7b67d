//! The page that explains the files of an export.

use documents::escape::markup;
use documents::time::format_wall_time;

use super::contents::{EXCLUDED, PARTS};
use super::{Source, settings};
use crate::finance::books::accounting::settings_of;

const STYLE: &str = "body{font:16px/1.5 system-ui,sans-serif;max-width:52rem;margin:2rem auto;padding:0 1rem}\
    td,th{text-align:left;vertical-align:top;padding:.3rem 1rem .3rem 0;border-bottom:1px solid #ccc}\
    td:first-child{white-space:nowrap}";

const GAPS: &str = "<p><strong>Some old records are missing.</strong> Your operator has given up files of the archive \
    that were lost. Their dates are under archive_gaps in organisation.json.</p>";

const FORMATS: &str = "<p>CSV files are in UTF-8, with commas. A cell that a spreadsheet would take for a formula \
    begins with an apostrophe. Opening and saving a file in a spreadsheet can remove leading zeros, so keep the \
    original. JSON files have the fields of Usher’s API, which every Usher describes at /docs. Their amounts are in \
    cents or pence, and their times in UTC.</p>";

const MOVING: &str = "<h2>Moving to another Usher</h2>\n\
    <p>To move a whole installation with its history, your operator restores a backup. To move one organisation:</p>\n<ol>\n\
    <li>Stop selling here before you make the export that you move with.</li>\n\
    <li>Under Venues, add each venue with its old name, and import its files from the folder plans.</li>\n\
    <li>Open Settings › Import and export, and import customers.csv as customers.</li>\n\
    <li>Import single-tickets.csv as sold tickets. This creates their events and performances as drafts, and the \
    tickets’ codes stay valid at the door.</li>\n\
    <li>Create and publish the subscriptions with their performances, and create the membership schemes. Then import \
    subscribers.csv and members.csv.</li>\n\
    <li>Import gift-vouchers.csv as gift vouchers and credit.</li>\n</ol>\n\
    <p>Then enter or check the rest:</p>\n<ul>\n\
    <li>Performances without a sold ticket are not created, and a postponed one has its old date.</li>\n\
    <li>Prices are taken from what was paid, so they include fees and may include discounts. Correct them before you \
    add fees and taxes.</li>\n\
    <li>What an order owes for its single tickets arrives as a debt. Other debts, and orders that await a bank transfer, \
    do not.</li>\n\
    <li>Subscribers’ cards and evening tickets stop working, so send or print the new ones. An evening that was exchanged, \
    returned or passed on comes back as it was first sold; subscribers.csv has those days under changed_dates. Members \
    keep their numbers, but need new links.</li>\n\
    <li>Descriptions, promo codes, reservations, waitlists, extras, paused subscriptions, wishes for other seats and unused \
    gift memberships are not imported, nor are customers who have only a name and nothing else.</li>\n\
    <li>A ticket’s printed number changes. Tickets that came here from a third system need sending again, because their \
    first codes cannot be exported.</li>\n</ul>";

pub(super) fn page(source: &Source) -> String {
    let zone = settings_of(&source.state, source.organization).zone;
    let (name, at, index) = (markup(source.name()), format_wall_time(source.now_ms, &zone), source.index);
    let gaps = if settings::gaps(source).is_empty() { "" } else { GAPS };
    let row =
        |name: &str, about: &str| format!("<tr><td><a href=\"{name}\">{name}</a></td><td>{}</td></tr>", markup(about));
    let files = PARTS.iter().map(|part| row(part.name, part.about)).collect::<Vec<_>>().join("\n");
    let excluded = EXCLUDED.iter().map(|(why, _)| format!("<li>{}</li>", markup(why))).collect::<Vec<_>>().join("\n");
    format!(
        "<!doctype html>\n<html lang=\"en-GB\">\n<meta charset=\"utf-8\">\n\
        <meta name=\"viewport\" content=\"width=device-width\">\n<title>The data of {name}</title>\n<style>{STYLE}</style>\n\
        <h1>The data of {name}</h1>\n<p>Exported from Usher on {at} ({zone}). All files show that one moment (log index {index}).</p>\n\
        <p><strong>Keep these files safe.</strong> They have your customers’ personal data, and codes that are valid for \
        tickets and gift vouchers. If you erase a customer later, erase them here too.</p>\n{gaps}\n\
        <h2>The files</h2>\n{FORMATS}\n<table>\n<tr><th>File</th><th>What it has</th></tr>\n{files}\n</table>\n\
        {MOVING}\n<h2>What is left out</h2>\n<ul>\n{excluded}\n</ul>\n</html>\n"
    )
}
