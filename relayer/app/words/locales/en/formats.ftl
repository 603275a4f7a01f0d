## Dates and money, as people write them

format-weekday = { $number ->
        [1] Mon
        [2] Tue
        [3] Wed
        [4] Thu
        [5] Fri
        [6] Sat
       *[7] Sun
    }
format-month = { $number ->
        [1] January
        [2] February
        [3] March
        [4] April
        [5] May
        [6] June
        [7] July
        [8] August
        [9] September
        [10] October
        [11] November
       *[12] December
    }
format-day = { $weekday } { $day } { $month }
format-day-with-year = { $day } { $month } { $year }
format-today = today
format-tomorrow = tomorrow
format-yesterday = yesterday
format-moment = { $day }, { $time }
format-time-left = { $time } left
format-money = { $symbol }{ $amount }
