//! An invoice or a credit note on A4, on as many pages as its lines need. The buyer's address stands where the window of
//! an envelope is. Positions are in points from the upper left.

use booking::bank::transfers;
use booking::books::invoices::{Invoice, Party};
use krilla::Document;
use krilla::metadata::Metadata;
use krilla::page::PageSettings;

use super::names::{self, Word};
use crate::printing::{DIM, INK, LEFT, LINE, PAGE, RIGHT, Sheet};
use crate::spreadsheet::Locale;
use crate::tickets::fonts::Fonts;
use crate::time;

const SIZE: f32 = 10.0;
const LEADING: f32 = SIZE * 1.3;
/// Where the rows begin on the first page and on the others, and where they end.
const FIRST_TOP: f32 = 330.0;
const TOP: f32 = 64.0;
const BOTTOM: f32 = PAGE.1 - 72.0;
/// The width of a row's text, and the right edges of its figures.
const TEXT_WIDTH: f32 = 245.0;
const EDGES: [f32; 4] = [RIGHT - 195.0, RIGHT - 130.0, RIGHT - 80.0, RIGHT];

/// A line of the table, or a paragraph below it.
#[derive(Default)]
struct Row {
    lines: Vec<String>,
    figures: [String; 4],
    is_bold: bool,
    has_rule: bool,
}

impl Row {
    fn height(&self) -> f32 {
        self.lines.iter().map(|_| LEADING).sum::<f32>().max(LEADING) + 7.0
    }
}

struct Writer<'a> {
    fonts: &'a Fonts,
    invoice: &'a Invoice,
    locale: Locale,
}

impl Writer<'_> {
    fn word(&self, word: Word) -> String {
        word.of(self.locale).to_owned()
    }

    fn amount(&self, amount: i64) -> String {
        self.locale.amount(amount, self.invoice.currency)
    }

    /// A date where the first show is.
    fn date(&self, ms: u64) -> String {
        time::wall(ms, self.invoice.lines.first().map_or("UTC", |line| &line.zone)).chars().take(10).collect()
    }

    fn spelled(&self, text: &str) -> String {
        let mut text = text.to_owned();
        self.fonts.spell(&mut text);
        text
    }

    fn lines(&self, text: &str, width: f32) -> Vec<String> {
        text.lines().flat_map(|line| self.fonts.plain.lines(&self.spelled(line), SIZE, width)).collect()
    }

    fn head(&self) -> Row {
        let figures = [Word::Quantity, Word::UnitPrice, Word::Tax, Word::Amount].map(|word| self.word(word));
        Row { lines: vec![self.word(Word::Description)], figures, is_bold: true, has_rule: false }
    }

    fn sum(&self, name: &str, amount: i64) -> Row {
        let figures = [String::new(), String::new(), String::new(), self.amount(amount)];
        Row { lines: self.lines(name, RIGHT - LEFT - 90.0), figures, ..Row::default() }
    }

    fn rows(&self) -> Vec<Row> {
        let (invoice, locale) = (self.invoice, self.locale);
        let mut rows = Vec::new();
        for line in &invoice.lines {
            let text = format!("{}\n{}", names::invoice_line(locale, line), time::wall(line.starts_at_ms, &line.zone));
            let each = self.amount(line.gross.checked_div(line.quantity).unwrap_or(0));
            let figures = [line.quantity.to_string(), each, locale.rate(line.rate), self.amount(line.gross)];
            rows.push(Row { lines: self.lines(&text, TEXT_WIDTH), figures, is_bold: false, has_rule: true });
        }
        let total = self.sum(&format!("{} ({})", self.word(Word::Total), invoice.currency), invoice.total());
        rows.push(Row { is_bold: true, has_rule: true, ..total });
        for sum in invoice.taxes.iter().filter(|sum| sum.rate != 0 || invoice.taxes.len() > 1) {
            let rate = locale.rate(sum.rate);
            rows.push(self.sum(&format!("{} {rate}", self.word(Word::NetAt)), sum.gross - sum.tax));
            rows.push(self.sum(&format!("{} {rate}", self.word(Word::Tax)), sum.tax));
        }
        rows.push(Row::default());
        if let Some(due_ms) = invoice.due_at_ms() {
            let due = self.sum(&format!("{} {}", self.word(Word::DueBy), self.date(due_ms)), invoice.unpaid);
            rows.push(Row { is_bold: true, ..due });
            let reference = bank::grouped(&bank::reference(transfers::code(invoice.order)));
            rows.push(Row { lines: vec![format!("{}: {reference}", self.word(Word::Reference))], ..Row::default() });
        } else if invoice.corrects.is_none() {
            rows.push(Row { lines: vec![self.word(Word::PaidInFull)], is_bold: true, ..Row::default() });
        }
        // In pieces, so that a long footer can run over to the next page.
        let footer = self.lines(&invoice.settings.footer, RIGHT - LEFT);
        rows.extend(footer.chunks(8).map(|lines| Row { lines: lines.to_vec(), ..Row::default() }));
        rows
    }

    /// The rows of each page.
    fn pages(&self) -> Vec<Vec<Row>> {
        let (mut pages, mut page, mut y) = (Vec::new(), vec![self.head()], FIRST_TOP + self.head().height());
        for row in self.rows() {
            if y + row.height() > BOTTOM {
                pages.push(std::mem::replace(&mut page, vec![self.head()]));
                y = TOP + self.head().height();
            }
            y += row.height();
            page.push(row);
        }
        pages.push(page);
        pages
    }

    fn party(&self, sheet: &mut Sheet<'_, '_>, party: &Party, (x, top): (f32, f32)) {
        const WIDTH: f32 = 225.0;
        let mut y = sheet.block((x, top, WIDTH), (&self.fonts.bold, SIZE, INK), &self.spelled(&party.name), 3);
        let tax_id = (!party.tax_id.is_empty()).then(|| format!("{} {}", self.word(Word::TaxId), party.tax_id));
        for line in party.address.lines().chain(tax_id.as_deref()) {
            y = sheet.block((x, y, WIDTH), (&self.fonts.plain, SIZE, INK), &self.spelled(line), 2);
        }
    }

    fn title(&self) -> String {
        let kind = if self.invoice.corrects.is_some() { Word::CreditNote } else { Word::Invoice };
        self.spelled(&format!("{} {}", self.word(kind), self.invoice.number()))
    }

    fn letterhead(&self, sheet: &mut Sheet<'_, '_>) {
        let (invoice, wide) = (self.invoice, RIGHT - LEFT);
        self.party(sheet, &invoice.settings.seller, (RIGHT - 225.0, 48.0));
        self.party(sheet, &invoice.buyer, (LEFT, 128.0));
        let mut y = sheet.block((LEFT, 262.0, wide), (&self.fonts.bold, 18.0, INK), &self.title(), 1);
        let facts = [(Word::Date, self.date(invoice.issued_at_ms)), (Word::Order, invoice.order.to_string())];
        let corrects = invoice.corrects.as_deref().map(|number| (Word::Corrects, self.spelled(number)));
        for (name, value) in facts.into_iter().chain(corrects) {
            y = sheet.block(
                (LEFT, y, wide),
                (&self.fonts.plain, SIZE, DIM),
                &format!("{}: {value}", self.word(name)),
                1,
            );
        }
    }

    fn page(&self, sheet: &mut Sheet<'_, '_>, rows: &[Row], (number, pages): (usize, usize)) {
        let mut y = if number == 1 { FIRST_TOP } else { TOP };
        if number == 1 {
            self.letterhead(sheet);
        }
        for row in rows {
            let letters = if row.is_bold { &self.fonts.bold } else { &self.fonts.plain };
            if row.has_rule {
                sheet.rectangles([(LEFT, y, RIGHT - LEFT, 0.5)], LINE);
            }
            let mut base = y + LEADING;
            for (figure, edge) in row.figures.iter().zip(EDGES).filter(|(figure, _)| !figure.is_empty()) {
                sheet.text((edge - letters.width(figure, SIZE), base), (letters, SIZE, INK), figure, figure);
            }
            for line in &row.lines {
                sheet.text((LEFT, base), (letters, SIZE, INK), line, line);
                base += LEADING;
            }
            y += row.height();
        }
        let foot = format!("{} · {number}/{pages}", self.title());
        sheet.text((LEFT, PAGE.1 - 40.0), (&self.fonts.plain, 8.0, DIM), &foot, &foot);
    }
}

/// The document as a file; none if it cannot be written.
pub(crate) fn write(fonts: &Fonts, invoice: &Invoice) -> Option<Vec<u8>> {
    let writer = Writer { fonts, invoice, locale: Locale::near(invoice.language.as_deref()) };
    let mut document = Document::new();
    let (seller, language) = (invoice.settings.seller.name.to_string(), writer.locale.language().to_owned());
    document.set_metadata(Metadata::new().title(writer.title()).authors(vec![seller]).language(language));
    let pages = writer.pages();
    for (number, rows) in (1..).zip(&pages) {
        let mut page = document.start_page_with(PageSettings::from_wh(PAGE.0, PAGE.1)?);
        let mut surface = page.surface();
        writer.page(&mut Sheet { surface: &mut surface }, rows, (number, pages.len()));
        surface.finish();
        page.finish();
    }
    document.finish().inspect_err(|error| tracing::error!(?error, "cannot write an invoice as a PDF")).ok()
}
