//! Lays out renewal letters as a PDF, one A4 page each. Positions are in points from the upper left.

use booking::State;
use booking::customers::CustomerDetails;
use booking::selling::packages::renewal::{News, Origin, SeatRight};
use krilla::metadata::Metadata;
use translations::fill;

use super::{Notice, subscriber_name};
use crate::fonts::Fonts;
use crate::pdf_page::{
    Column, FULL_WIDTH, LEFT, MUTED_COLOUR, PAGE_SIZE, PdfError, PdfPage, RIGHT, TEXT_COLOUR, TextStyle, write_pdf,
};
use crate::qr::QrMatrix;

/// The top and the bottom of the address, so that it shows in an envelope's window (DIN 5008, form B).
const WINDOW: (f32, f32) = (177.0, 255.0);
const ADDRESS_WIDTH: f32 = 230.0;
const QR_SIDE: f32 = 110.0;
/// Where the part with the code begins.
const ANSWER_TOP: f32 = PAGE_SIZE.1 - 36.0 - QR_SIDE;

#[derive(Debug)]
pub struct Letter {
    notice: Notice,
    address: Vec<String>,
    /// How to answer.
    instructions: Vec<String>,
    code: String,
    link: String,
}

impl Letter {
    /// `page_url` is where the right's `code` is entered. `None` unless the right is open.
    pub fn new(state: &State, right: &SeatRight, page_url: &str, code: String, now_ms: u64) -> Option<Self> {
        let is_first = right.origin != Origin::Waitlist && right.offered_until_ms == 0;
        let notice = Notice::new(state, right, if is_first { News::Invited } else { News::Offered }, now_ms)?;
        let (texts, brand) = (&notice.texts.renewal, &state.organization(right.organization)?.brand);
        let details = right.customer.and_then(|id| state.customer(id)).map(|customer| &customer.details);
        let name = details.map_or_else(|| subscriber_name(state, right), CustomerDetails::titled_name);
        let lines = details.into_iter().flat_map(|details| details.profile.postal_address.lines()).map(str::to_owned);
        let call = brand.contact_phone().map(|phone| fill(texts.call, &[("phone", phone)]));
        Some(Self {
            address: [name].into_iter().chain(lines).collect(),
            instructions: [fill(texts.scan, &[("url", page_url)])].into_iter().chain(call).collect(),
            link: format!("{page_url}#{code}"),
            code,
            notice,
        })
    }

    fn transliterate(&mut self, fonts: &Fonts) {
        let Notice { organizer, subject, paragraphs, seats, dates, .. } = &mut self.notice;
        let lists = [paragraphs, seats, dates, &mut self.address, &mut self.instructions].into_iter().flatten();
        for text in lists.chain([organizer, subject]) {
            fonts.transliterate(text);
        }
    }
}

impl PdfPage<'_, '_> {
    fn draw_letter(&mut self, fonts: &Fonts, letter: &Letter) {
        let (notice, plain) = (&letter.notice, TextStyle::new(&fonts.plain, 11.0, TEXT_COLOUR));
        let (bold, small) =
            (|size| TextStyle::new(&fonts.bold, size, TEXT_COLOUR), TextStyle::new(&fonts.plain, 9.5, MUTED_COLOUR));
        self.wrapped_text(FULL_WIDTH, 50.0, bold(18.0), &notice.organizer, 2);
        let window = Column { left: LEFT + 14.0, width: ADDRESS_WIDTH };
        letter.address.iter().take(6).fold(WINDOW.0, |y, line| {
            self.wrapped_text(window, y, TextStyle::new(&fonts.plain, 10.0, TEXT_COLOUR), line, 1)
        });

        let mut y = self.wrapped_text(FULL_WIDTH, WINDOW.1 + 20.0, bold(13.0), &notice.subject, 2) + 4.0;
        for paragraph in &notice.paragraphs {
            y = self.wrapped_text(FULL_WIDTH, y + 6.0, plain, paragraph, 4);
        }
        y = self.wrapped_text(FULL_WIDTH, y + 12.0, bold(11.0), &notice.seats.join(" · "), 5) + 6.0;
        for (nth, date) in notice.dates.iter().enumerate() {
            let left = notice.dates.len() - nth;
            if y > ANSWER_TOP - 46.0 && left > 1 {
                self.wrapped_text(
                    FULL_WIDTH,
                    y,
                    small,
                    &fill(notice.texts.renewal.more_dates, &[("n", &left.to_string())]),
                    1,
                );
                break;
            }
            y = self.wrapped_text(FULL_WIDTH, y, small, date, 2);
        }

        if let Some(code) = QrMatrix::encode(&letter.link) {
            self.qr_code(&code, (LEFT - 8.0, ANSWER_TOP), QR_SIDE);
        }
        let (beside, mut lines) =
            (Column { left: LEFT + QR_SIDE, width: RIGHT - LEFT - QR_SIDE }, letter.instructions.iter());
        y = lines.next().map_or(0.0, |line| self.wrapped_text(beside, ANSWER_TOP + 10.0, plain, line, 3));
        y = self.wrapped_text(beside, y + 4.0, bold(16.0), &letter.code, 1) + 4.0;
        lines.fold(y, |y, line| self.wrapped_text(beside, y, plain, line, 1));
    }
}

pub fn render(fonts: &Fonts, letters: Vec<Letter>) -> Result<Vec<u8>, PdfError> {
    let first = &letters.first().ok_or(PdfError::NoPages)?.notice;
    let metadata = Metadata::new().title(first.package.clone()).authors(vec![first.organizer.clone()]);
    write_pdf(metadata.language(first.texts.language.to_owned()), letters, |page, mut letter| {
        letter.transliterate(fonts);
        page.draw_letter(fonts, &letter);
    })
}
