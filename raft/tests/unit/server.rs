//! How often refused connections are logged.

use std::time::Duration;

use raft::internals::server::Told;
use tokio::time::Instant;

#[test]
fn refused_callers_are_told_of_once_a_second_and_in_the_same_words_once_an_hour() {
    let (mut told, began) = (Told::default(), Instant::now());
    let mut is_news = |words: &str, after_s: u64| told.is_news(words.to_owned(), began + Duration::from_secs(after_s));
    assert!(is_news("no member", 0));
    assert!(!is_news("no secret", 0), "a crowd");
    assert!(is_news("no secret", 1));
    assert!((2..3_600).step_by(7).all(|second| !is_news("no member", second)));
    assert!(is_news("no member", 3_600));
}
