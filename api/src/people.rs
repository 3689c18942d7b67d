//! Names and addresses of people, checked and normalized in one place before anything is sold, sent or stored.
//! Deliberately not here: names in the catalogue (`names`), and proving that an address belongs to somebody
//! (`accounts`).

use booking::orders::Buyer;
use idna::uts46::{AsciiDenyList, DnsLength, Hyphens, Uts46};
use search::names::tidy;

use crate::app::App;
use crate::orders::view::BuyerJson;
use crate::problem::{Kind, Problem};

/// Bytes before the @ (RFC 5321, 4.5.3.1.1), and of a whole address.
const LOCAL_BYTES_MAX: usize = 64;
const ADDRESS_BYTES_MAX: usize = 254;

/// What ends web addresses: countries, and what else most of them end in. Not `in`, by which Austrian titles end (`Mag.in`).
const ENDINGS: &str = " ac ad ae af ag ai al am ao aq ar as at au aw ax az ba bb bd be bf bg bh bi bj bm bn bo br bs bt bw by bz ca cc cd cf \
    cg ch ci ck cl cm cn co cr cu cv cw cx cy cz de dj dk dm do dz ec ee eg er es et eu fi fj fk fm fo fr ga gd ge gf gg gh gi gl gm gn gp \
    gq gr gs gt gu gw gy hk hm hn hr ht hu id ie il im io iq ir is it je jm jo jp ke kg kh ki km kn kp kr kw ky kz la lb lc li lk lr ls lt lu \
    lv ly ma mc md me mg mh mk ml mm mn mo mp mq mr ms mt mu mv mw mx my mz na nc ne nf ng ni nl no np nr nu nz om pa pe pf pg ph pk pl pm pn \
    pr ps pt pw py qa re ro rs ru rw sa sb sc sd se sg sh si sk sl sm sn so sr ss st su sv sx sy sz tc td tf tg th tj tk tl tm tn to tr tt \
    tv tw tz ua ug uk us uy uz va vc ve vg vi vn vu wf ws ye yt za zm zw \
    com net org info biz edu gov int mobi app dev web xyz top site online shop store club live link click vip icu cyou buzz fun space website \
    tech cloud blog news wiki email chat games casino bet loan bid stream download sbs quest monster bond lol рф ";

fn wrong(at: &str, why: &str) -> Problem {
    let member = at.trim_start_matches('/').replace('/', ".");
    Kind::RuleViolated.detail(format!("{member} {why}")).with("pointer", at)
}

/// Whether a mail program makes a link of a word.
fn is_web_address(word: &str) -> bool {
    // Browsers take all of them for dots.
    let word = word.replace(['\u{3002}', '\u{ff0e}', '\u{ff61}'], ".");
    let small = word.to_lowercase();
    if small.contains("://") || small.starts_with("www.") {
        return true;
    }
    let (host, has_path) = word.split_once(['/', '?', '#', ':']).map_or((&*word, false), |(host, _)| (host, true));
    let host = host.rsplit('@').next().unwrap_or_default();
    let Some((name, ending)) = host.trim_end_matches('.').rsplit_once('.') else { return false };
    let is_ending = !ending.is_empty() && ENDINGS.contains(&format!(" {} ", ending.to_lowercase()));
    // `J.de Vries` and `Wei.Li` lack a space; `t.me/…` leads somewhere.
    let is_name = name.chars().count() < 2 || ending.chars().count() == 2 && is_capitalized(ending);
    is_ending && (has_path || !is_name)
}

fn is_capitalized(word: &str) -> bool {
    let mut letters = word.chars();
    letters.next().is_some_and(char::is_uppercase) && letters.all(char::is_lowercase)
}

/// A person's name, without what nobody sees. One with a web address in it is refused: names are written into letters, and
/// whoever gives any name and any address would send that letter to strangers. `at` points to it in the request.
pub fn name(at: &str, typed: &str) -> Result<Box<str>, Problem> {
    let name = tidy(typed);
    let mut words =
        name.split(|c: char| c.is_whitespace() || matches!(c, ',' | ';' | '(' | ')' | '<' | '>' | '"' | '|'));
    if let Some(link) = words.find(|word| is_web_address(word)) {
        let why = format!("contains a web address ({link}): remove it, or add a space after the dot if it is not one");
        return Err(wrong(at, &why));
    }
    Ok(name.into())
}

/// The address that letters to somebody go to, as every mail server takes it: without what nobody sees, an international domain
/// in Punycode. The one place that says whether an address can receive letters, as far as its looks tell.
pub(crate) fn address(at: &str, typed: &str) -> Result<Box<str>, Problem> {
    receives(typed).ok_or_else(|| wrong(at, "must be an e-mail address, such as name@example.org"))
}

/// The same where none may be given.
pub(crate) fn address_if_any(at: &str, typed: &str) -> Result<Box<str>, Problem> {
    if tidy(typed).is_empty() { Ok(Box::default()) } else { address(at, typed) }
}

pub fn receives(typed: &str) -> Option<Box<str>> {
    let typed = tidy(typed);
    let (local, domain) = typed.rsplit_once('@')?;
    // What RFC 5322 has without quotes. Letters beyond ASCII before the @ are taken by few servers, and mistyped by most people.
    let is_plain = |b: u8| b.is_ascii_alphanumeric() || b"!#$%&'*+-/=?^_`{|}~".contains(&b);
    let mut atoms = local.split('.');
    if local.len() > LOCAL_BYTES_MAX || !atoms.all(|atom| !atom.is_empty() && atom.bytes().all(is_plain)) {
        return None;
    }
    let domain = domain.strip_suffix('.').unwrap_or(domain);
    let ascii = Uts46::new()
        .to_ascii(domain.as_bytes(), AsciiDenyList::STD3, Hyphens::CheckFirstLast, DnsLength::Verify)
        .ok()?;
    let (_, top) = ascii.rsplit_once('.')?;
    if top.len() < 2 || top.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    // As it was written, where that is good: people know their address again.
    let address = format!("{local}@{}", if domain.is_ascii() { domain } else { &ascii });
    (address.len() <= ADDRESS_BYTES_MAX).then(|| address.into())
}

/// The address that somebody means who has one here already. What can be none stays as it was typed.
pub(crate) fn meant(typed: &str) -> Box<str> {
    receives(typed).unwrap_or_else(|| typed.trim().into())
}

/// The address of the account that somebody means. Accounts of earlier versions may have one that none would be given now.
pub(crate) fn known(app: &App, typed: &str) -> Option<Box<str>> {
    let state = app.cluster.state();
    let user = state.user_by_address(typed).or_else(|| state.user_by_address(&meant(typed)));
    user.map(|user| user.email.clone())
}

/// Who buys, put right.
pub(crate) fn buyer(given: &BuyerJson) -> Result<Buyer, Problem> {
    let tidied = |text: &Option<Box<str>>| text.as_deref().map(|text| tidy(text).into());
    Ok(Buyer {
        name: name("/buyer/name", &given.name)?,
        email: address_if_any("/buyer/email", &given.email)?,
        phone: tidied(&given.phone),
        language: tidied(&given.language),
    })
}
