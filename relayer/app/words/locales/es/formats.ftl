## Dates and money, as people write them

format-weekday = { $number ->
        [1] lun
        [2] mar
        [3] mié
        [4] jue
        [5] vie
        [6] sáb
       *[7] dom
    }
format-month = { $number ->
        [1] enero
        [2] febrero
        [3] marzo
        [4] abril
        [5] mayo
        [6] junio
        [7] julio
        [8] agosto
        [9] septiembre
        [10] octubre
        [11] noviembre
       *[12] diciembre
    }
format-day = { $weekday } { $day } de { $month }
format-day-with-year = { $day } de { $month } de { $year }
format-today = hoy
format-tomorrow = mañana
format-yesterday = ayer
format-moment = { $day }, { $time }
format-time-left = cierra en { $time }
format-money = { $amount } { $symbol }
