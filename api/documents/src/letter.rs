//! Lays out letters as a PDF, with their invoices and cards. Positions are in points from the upper left.

use std::sync::Arc;

use booking::finance::books::invoices::Invoice;
use krilla::image::Image;
use krilla::metadata::Metadata;

use crate::blocks::{Block, TOP};
use crate::fonts::Fonts;
use crate::pdf_page::{
    Column, FULL_WIDTH, LEFT, MUTED_COLOUR, PAGE_SIZE, Pdf, PdfError, PdfPage, RIGHT, TEXT_COLOUR, TextStyle,
};
use crate::qr::QrMatrix;
use crate::ticket::PrintedTicket;

const TEXT_SIZE: f32 = 11.0;
/// Where the address shows in an envelope's window (DIN 5008, form B).
pub(crate) const WINDOW: Column = Column { left: 71.0, width: 226.0 };
pub(crate) const WINDOW_TOP: f32 = 177.0;
const WINDOW_HEIGHT: f32 = 78.0;
const LOGO_SIZE_MAX: (f32, f32) = (180.0, 56.0);
/// Where a sheet is folded for such an envelope.
const FOLDS: [f32; 2] = [297.6, 595.3];
const QR_SIDE: f32 = 84.0;
const SLIP_TOP: f32 = PAGE_SIZE.1 - 192.0;

#[derive(Debug, Default)]
pub struct Letterhead {
    pub name: String,
    /// The sender in one line, above the address.
    pub sender: String,
    /// The address, the phone number and the e-mail address.
    pub lines: Vec<String>,
    /// A JPEG.
    pub logo: Option<Vec<u8>>,
}

/// The part of a letter that a subscriber cuts off and sends back, with the code for answering online.
#[derive(Debug)]
pub struct ReplySlip {
    pub heading: String,
    pub instruction: String,
    pub choices: Vec<String>,
    pub signature: &'static str,
    /// How to answer online.
    pub online: String,
    pub code: String,
    pub link: String,
}

#[derive(Default)]
pub struct Letter {
    pub date: String,
    pub subject: String,
    pub text: Vec<Block>,
    pub slip: Option<ReplySlip>,
    pub invoices: Vec<Arc<Invoice>>,
    pub cards: Vec<(PrintedTicket, QrMatrix)>,
}

pub struct Envelope {
    /// Printed on each of its sheets.
    pub label: String,
    pub address: Vec<String>,
    pub letters: Vec<Letter>,
}

fn logo_size(logo: &Image) -> (f32, f32) {
    let [width, height] = <[u32; 2]>::from(logo.size()).map(|side| f32::from(u16::try_from(side).unwrap_or(u16::MAX)));
    let scale = (LOGO_SIZE_MAX.0 / width).min(LOGO_SIZE_MAX.1 / height);
    (width * scale, height * scale)
}

impl PdfPage<'_, '_> {
    fn draw_letterhead(&mut self, fonts: &Fonts, head: &Letterhead, logo: Option<&Image>) {
        let (name, bold) = (fonts.printable(&head.name), |size| TextStyle::new(&fonts.bold, size, TEXT_COLOUR));
        if let Some(logo) = logo {
            self.image(logo, (LEFT, 48.0), logo_size(logo));
        } else {
            self.wrapped_text(Column { left: LEFT, width: 280.0 }, 44.0, bold(20.0), &name, 3);
        }
        let (column, small) =
            (Column { left: 354.0, width: RIGHT - 354.0 }, TextStyle::new(&fonts.plain, 9.5, TEXT_COLOUR));
        let mut y = self.wrapped_text(column, 48.0, bold(9.5), &name, 2);
        for line in head.lines.iter().take(8) {
            y = self.wrapped_text(column, y, small, &fonts.printable(line), 2);
        }
        let sender = TextStyle::new(&fonts.plain, 7.0, MUTED_COLOUR);
        self.wrapped_text(WINDOW, WINDOW_TOP - 22.0, sender, &fonts.printable(&head.sender), 2);
        self.draw_fold_marks();
    }

    pub(crate) fn draw_fold_marks(&mut self) {
        self.rectangles(FOLDS.map(|y| (14.0, y, 10.0, 0.5)), MUTED_COLOUR);
    }

    /// The type gets smaller until the whole address is in the window.
    fn draw_address(&mut self, fonts: &Fonts, address: &[String]) {
        let lines: Vec<_> = address.iter().map(|line| fonts.printable(line)).collect();
        let style = |size| TextStyle::new(&fonts.plain, size, TEXT_COLOUR);
        let fits =
            |size: &f32| lines.iter().map(|line| style(*size).height(line, WINDOW)).sum::<f32>() <= WINDOW_HEIGHT;
        let size = [11.0, 10.0, 9.0, 8.0].into_iter().find(fits).unwrap_or(7.0);
        lines.iter().fold(WINDOW_TOP, |y, line| self.wrapped_text(WINDOW, y, style(size), line, 4));
    }

    fn draw_slip(&mut self, fonts: &Fonts, slip: &ReplySlip) {
        let plain = |size| TextStyle::new(&fonts.plain, size, TEXT_COLOUR);
        let bold = |size| TextStyle::new(&fonts.bold, size, TEXT_COLOUR);
        let dashes = (0..60_u8).map(|nth| (f32::from(nth) * 10.0, SLIP_TOP, 5.0, 0.5));
        self.rectangles(dashes, MUTED_COLOUR);

        let left = Column { left: LEFT, width: 320.0 };
        let mut y = self.wrapped_text(FULL_WIDTH, SLIP_TOP + 6.0, bold(TEXT_SIZE), &fonts.printable(&slip.heading), 1);
        y = self.wrapped_text(left, y + 2.0, plain(10.0), &slip.instruction, 2);
        for choice in &slip.choices {
            let top = y + 6.0;
            let sides = [
                (LEFT, top, 10.0, 0.8),
                (LEFT, top + 10.0, 10.8, 0.8),
                (LEFT, top, 0.8, 10.0),
                (LEFT + 10.0, top, 0.8, 10.0),
            ];
            self.rectangles(sides, TEXT_COLOUR);
            y = self.wrapped_text(Column { left: LEFT + 18.0, width: 302.0 }, y + 4.0, plain(TEXT_SIZE), choice, 1);
        }
        self.rectangles([(LEFT, PAGE_SIZE.1 - 44.0, 260.0, 0.5)], TEXT_COLOUR);
        self.wrapped_text(left, PAGE_SIZE.1 - 43.0, plain(8.5), slip.signature, 1);

        let right = Column { left: 388.0, width: RIGHT - 378.0 };
        if let Some(code) = QrMatrix::encode(&slip.link) {
            self.qr_code(&code, (right.left - 7.0, SLIP_TOP + 20.0), QR_SIDE);
        }
        y = self.wrapped_text(right, SLIP_TOP + 18.0 + QR_SIDE, plain(8.5), &slip.online, 4);
        self.wrapped_text(right, y, bold(10.0), &slip.code, 2);
    }
}

impl Pdf<'_> {
    fn letter(
        &mut self,
        fonts: &Fonts,
        draw_head: impl Fn(&mut PdfPage<'_, '_>),
        letter: Letter,
    ) -> Result<(), PdfError> {
        let mut slip = letter.slip.as_ref();
        let mut draw_text = |page: &mut PdfPage<'_, '_>, top: f32, from: usize| {
            let (end, rest) = page.blocks(fonts, TEXT_SIZE, top, letter.text.get(from..).unwrap_or_default());
            if let Some(slip) = slip.take_if(|_| rest.is_empty() && end + 6.0 <= SLIP_TOP) {
                page.draw_slip(fonts, slip);
            }
            (!rest.is_empty() || slip.is_some()).then_some(letter.text.len() - rest.len())
        };
        let mut next = self.page(|page| {
            draw_head(page);
            let top = WINDOW_TOP + WINDOW_HEIGHT;
            page.text_to_right(RIGHT, top, TextStyle::new(&fonts.plain, TEXT_SIZE, TEXT_COLOUR), &letter.date);
            let subject = TextStyle::new(&fonts.bold, 13.0, TEXT_COLOUR);
            let y = page.wrapped_text(FULL_WIDTH, top + 16.0, subject, &fonts.printable(&letter.subject), 3);
            draw_text(page, y + 2.0, 0)
        })?;
        while let Some(from) = next {
            next = self.page(|page| draw_text(page, TOP, from))?;
        }
        for invoice in &letter.invoices {
            self.invoice(fonts, invoice)?;
        }
        self.tickets(fonts, letter.cards)
    }
}

pub fn render(
    fonts: &Fonts,
    head: &Letterhead,
    envelopes: impl IntoIterator<Item = Envelope>,
) -> Result<Vec<u8>, PdfError> {
    let mut pdf = Pdf::new(Metadata::new().title(head.name.clone()).authors(vec![head.name.clone()]));
    let logo = head.logo.clone().and_then(|jpeg| Image::from_jpeg(jpeg.into(), true).ok());
    for Envelope { label, address, letters } in envelopes {
        pdf.mark = Some((TextStyle::new(&fonts.plain, 8.0, MUTED_COLOUR), label));
        let draw_head = |page: &mut PdfPage<'_, '_>| {
            page.draw_letterhead(fonts, head, logo.as_ref());
            page.draw_address(fonts, &address);
        };
        letters.into_iter().try_for_each(|letter| pdf.letter(fonts, draw_head, letter))?;
    }
    pdf.finish()
}
