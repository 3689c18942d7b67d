//! Turns the state into files and formatted text for people: tickets, wallet passes, invoices, spreadsheets, calendars
//! and QR codes. Nothing here knows about HTTP or the cluster. The translated texts come from the `translations` crate.
//!
//! Documents:
//! - `ticket`: printed tickets and their PDF
//! - `pass`: wallet passes, and Apple Wallet's signed files
//! - `renewal`: what subscribers are told about their renewal
//! - `letter`: letters to post, with what they enclose
//! - `invoice`: invoices and credit notes as PDF and as Factur-X
//! - `accounting`: the journal, DATEV batches and a month's archive
//! - `calendar`: iCalendar files
//! - `spreadsheet`, `excel`: CSV and Excel files
//! - `qr`: QR codes as SVG and PNG
//!
//! Their content:
//! - `showtime_view`: the labels and prices of a showtime's places
//! - `receipt`: the cost breakdown of a hold or an order
//! - `labels`: the rows and columns of reports and invoices
//! - `venue`: a venue's address, and its notes for visitors
//!
//! Formatting and drawing:
//! - `format`: dates, amounts and seats in a buyer's language
//! - `time`: time zones and local times
//! - `money`: amounts as decimal text
//! - `escape`: text in HTML, XML and iCalendar
//! - `links`: addresses in the text that staff write
//! - `fonts`: font fallback, and characters that no font has
//! - `pdf_page`, `blocks`: text and rectangles on an A4 page; text that runs over several

pub mod accounting;
pub mod blocks;
pub mod calendar;
pub mod escape;
pub mod excel;
pub mod fonts;
pub mod format;
pub mod invoice;
pub mod labels;
pub mod letter;
pub mod links;
pub mod money;
pub mod pass;
pub mod pdf_page;
pub mod qr;
pub mod receipt;
pub mod renewal;
pub mod showtime_view;
pub mod spreadsheet;
pub mod ticket;
pub mod time;
pub mod venue;
